package bench.report.explain;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.JournalFile;
import bench.net.Message;
import bench.run.result.Judge;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Says of which types the messages between nodes and services were, and who sent most of them. */
public final class Traffic {

    /** Messages for each operation. No workload needs so many: fly.io's own limit for 25 nodes is 30. */
    private static final double FAR_TOO_MANY = 100;
    private static final int MOST_TYPES = 3;

    /** Hashes of messages have so many bits. A set of a million such messages would be too large. */
    private static final int HASH_BITS = 27;
    private static final Pattern MSG_ID = Pattern.compile("\"msg_id\":\\d+,?");

    private final Map<String, Integer> byType = new HashMap<>();
    private final Map<String, Integer> bySender = new HashMap<>();

    private Traffic() {
    }

    /** The messages behind a limit that is exceeded, if it is that of their number. */
    static List<String> behind(Violation limit, Run run) {
        Traffic traffic = new Traffic();
        if (limit.values().contains(Judge.MSGS_PER_OP)) {
            run.replay(traffic::note);
        }
        return traffic.byType.isEmpty() ? List.of() : traffic.lines(); // a figure that is missing counts as too high
    }

    /** Says what most messages were, if far too many, and whether they were repeated. Maelstrom accepts any number. */
    public static Optional<String> excess(double perOperation, Consumer<Journal> events) {
        if (perOperation < FAR_TOO_MANY) {
            return Optional.empty();
        }
        Traffic all = new Traffic();
        Traffic repeated = new Traffic();
        BitSet sent = new BitSet(1 << HASH_BITS);
        events.accept((nanos, event) -> {
            all.note(nanos, event);
            if (event instanceof Event.Send(long _, String src, String dest, String body, _)) {
                int hash = Objects.hash(src, dest, MSG_ID.matcher(body).replaceFirst("")) >>> Integer.SIZE - HASH_BITS;
                if (sent.get(hash)) {
                    repeated.note(nanos, event);
                }
                sent.set(hash);
            }
        });
        return all.byType.entrySet().stream().min(mostFirst()).map(most -> {
            int again = repeated.byType.getOrDefault(most.getKey(), 0);
            return "far too many: %,d of %,d have the type %s%s".formatted(most.getValue(),
                    all.byType.values().stream().mapToInt(count -> count).sum(), most.getKey(),
                    again <= most.getValue() / 2 ? ""
                            : ", and %,d of these repeat an earlier message".formatted(again));
        });
    }

    /** Counts operations, and messages by type until the last operation ends, as Maelstrom does. */
    public static Map<String, Object> count(Path journal) {
        Traffic counted = new Traffic();
        Traffic since = new Traffic();
        AtomicInteger operations = new AtomicInteger();
        JournalFile.read(journal, (nanos, event) -> {
            since.note(nanos, event);
            if (event instanceof Event.Operation(Op op, String _, String _)) {
                operations.addAndGet(op.isInvoke() ? 1 : 0);
                since.byType.forEach((type, count) -> counted.byType.merge(type, count, Integer::sum));
                since.byType.clear();
            }
        });
        return Map.of("operations", operations.get(), "types", counted.byType);
    }

    private void note(long nanos, Event event) {
        if (event instanceof Event.Send(long _, String src, String dest, String body, _)
                && Message.isBetweenServers(src, dest)) {
            byType.merge(typeOf(body), 1, Integer::sum);
            bySender.merge(src, 1, Integer::sum);
        }
    }

    /** Reads no further than to the type, because a body may be long, and there may be many. */
    public static String typeOf(String body) {
        try (JsonParser parser = JsonMapper.shared().createParser(body)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean isType = parser.currentName().equals("type");
                parser.nextToken();
                if (isType) {
                    return Phrases.plain(parser.getString());
                }
                parser.skipChildren();
            }
        }
        return "no type";
    }

    private List<String> lines() {
        int all = byType.values().stream().mapToInt(count -> count).sum();
        return all == 1 ? List.of("%s sent the only one, of the type %s.".formatted(bySender.keySet().iterator().next(),
                byType.keySet().iterator().next())) : List.of(types(all), senders());
    }

    private String types(int all) {
        String most = byType.entrySet().stream().sorted(mostFirst()).limit(MOST_TYPES)
                .map(type -> "%,d %s".formatted(type.getValue(), type.getKey())).collect(Collectors.joining(", "));
        return byType.size() == 1 ? "All %,d have the type %s.".formatted(all, byType.keySet().iterator().next())
                : "%,d messages in all; by type, %s.".formatted(all, most);
    }

    private String senders() {
        Map.Entry<String, Integer> most = bySender.entrySet().stream().min(mostFirst()).orElseThrow();
        Map.Entry<String, Integer> fewest = bySender.entrySet().stream().max(mostFirst()).orElseThrow();
        return bySender.size() == 1 ? "%s sent all of them.".formatted(most.getKey())
                : most.getValue().equals(fewest.getValue()) ? "Each node sent %,d.".formatted(most.getValue())
                : "%s sent the most, %,d; %s sent the fewest, %,d.".formatted(most.getKey(), most.getValue(),
                        fewest.getKey(), fewest.getValue());
    }

    /** Of two that are equal, the one whose name comes first, so that a run is always told in the same words. */
    private static Comparator<Map.Entry<String, Integer>> mostFirst() {
        return Map.Entry.<String, Integer>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey());
    }
}
