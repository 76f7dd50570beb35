package bench.engine.jepsen;

import module java.base;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * Reads the history of a run from {@code history.edn}, written by Jepsen or by the bench. It translates Maelstrom's
 * errors, kills and pauses into those of the bench, so that the same code checks and explains both.
 */
public final class JepsenHistory {

    private static final Map<String, Integer> CODES = Map.ofEntries(
            Map.entry("timeout", 0),
            Map.entry("node-not-found", 1),
            Map.entry("not-supported", 10),
            Map.entry("temporarily-unavailable", 11),
            Map.entry("malformed-request", 12),
            Map.entry("crash", 13),
            Map.entry("abort", 14),
            Map.entry("key-does-not-exist", 20),
            Map.entry("key-already-exists", 21),
            Map.entry("precondition-failed", 22),
            Map.entry("txn-conflict", 30));

    /** Maelstrom also says what it had asked and what form it expected. */
    private static final Pattern MALFORMED = Pattern.compile(
            "(?s).*Malformed RPC response\\..* but instead received\\s+(.*?)\\s+"
                    + "This is malformed because:\\s+(.*?)\\s+See doc/protocol\\.md.*");

    /** The bench's names for the operations of jepsen.nemesis.combined that stop nodes, and that let all run again. */
    private static final Map<String, String> OUTAGE_BEGINS = Map.of("kill", "start-kill", "pause", "start-pause");
    private static final Map<String, String> OUTAGE_ENDS = Map.of("start", "stop-kill", "resume", "stop-pause");

    private JepsenHistory() {
    }

    public static History read(Path file) throws IOException {
        List<Op> ops = Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(JepsenHistory::op)
                .toList();
        Map<Integer, Op> outages = outages(ops.stream().filter(op -> !op.isClient()).toList());
        return new History(ops.stream().map(op -> outages.getOrDefault(op.index(), op)).toList());
    }

    /**
     * The operations that begin and end kills and pauses, translated, by their index. Jepsen records each twice: first
     * with a wish such as {@code :minority}, and afterwards with a result for each node that it hit, which may be none.
     * Nodes may be down from the first record of a kill until the second record of the next start.
     */
    private static Map<Integer, Op> outages(List<Op> nemesis) {
        List<List<Op>> pairs = nemesis.stream()
                .filter(op -> OUTAGE_BEGINS.containsKey(op.f()) || OUTAGE_ENDS.containsKey(op.f()))
                .gather(Gatherers.windowFixed(2)).toList();
        Map<Integer, Op> outages = new HashMap<>();
        for (List<Op> pair : pairs) {
            Op before = pair.getFirst();
            Op after = pair.getLast();
            if (OUTAGE_ENDS.containsKey(before.f())) {
                outages.put(after.index(), renamed(after, OUTAGE_ENDS.get(before.f()), null));
            } else if (!(after.value() instanceof Map<?, ?> results)) { // it broke off, and may have hit any node
                outages.put(before.index(), renamed(before, OUTAGE_BEGINS.get(before.f()), null));
            } else if (!results.isEmpty()) {
                List<String> nodes = results.keySet().stream().map(String::valueOf).sorted().toList();
                outages.put(before.index(), renamed(before, OUTAGE_BEGINS.get(before.f()), nodes));
            }
        }
        return outages;
    }

    private static Op renamed(Op op, String f, Object value) {
        return new Op(op.index(), op.time(), op.type(), op.process(), f, value, op.error(), op.flags());
    }

    private static Op op(String line) {
        EdnMap op = EdnMap.of(Edn.read(line));
        List<String> flags = Op.FLAGS.stream().filter(flag -> op.get(flag, Boolean.class).orElse(false)).toList();
        int process = op.get("process", Long.class).map(Math::toIntExact).orElse(Op.NEMESIS);
        return new Op(Math.toIntExact(required(op, "index", Long.class)), required(op, "time", Long.class),
                Op.Type.valueOf(required(op, "type", Keyword.class).name().toUpperCase(Locale.ROOT)), process,
                required(op, "f", Keyword.class).name(), op.get("value"), error(op.get("error")), flags);
    }

    private static <T> T required(EdnMap op, String name, Class<T> type) {
        return op.get(name, type).orElseThrow(() -> new IllegalArgumentException("an operation has no :" + name));
    }

    private static OpError error(Object error) {
        return switch (error) {
            case Keyword timeout -> OpError.of(timeout.name());
            case List<?> nameAndText when nameAndText.getFirst() instanceof Keyword name ->
                    new OpError.Reply(CODES.getOrDefault(name.name(), OpError.UNKNOWN_CODE),
                            Objects.toString(nameAndText.get(1), ""));
            case String text when MALFORMED.matcher(text) instanceof Matcher parts && parts.matches() ->
                    new OpError.Malformed(onOneLine(parts.group(2)) + ", but the reply is "
                            + onOneLine(parts.group(1)));
            case null, default -> OpError.of(error);
        };
    }

    private static String onOneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
