package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.KeyAccess;
import bench.check.Phrases;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Partition;
import bench.history.format.Json;

/**
 * Finds keys on which operations fail for ever, also long after the last fault. Mostly somebody holds a lock that
 * nobody releases. For Maelstrom this is no violation: it only asks that each kind of operation succeeds once.
 */
public final class StuckKeys {

    private static final int FEWEST_FAILURES = 5;

    /** A right node may refuse a busy key many times in a row. Hardly ever does that happen by chance so often. */
    private static final double CHANCE = 1e-4;

    /** After a fault, nodes may need that long until they have released all locks. */
    private static final long RECOVERY_NANOS = 5_000_000_000L;

    private static final int MOST_NAMED = 6;

    private final Set<Object> succeeded = new HashSet<>();
    private final Map<Object, List<Op>> failures = new TreeMap<>(Comparator.comparing(Json::write,
            Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder())));
    private final Set<String> faults = new HashSet<>();
    private long healedNanos = -RECOVERY_NANOS;
    /** Keys on which an operation failed when nodes had had time to recover; and the time since the last fault. */
    private final Set<Object> lasting = new HashSet<>();
    private final Map<Op, Long> sinceFault = new HashMap<>();
    private double failed;
    private double ended;

    private StuckKeys(History history) {
        history.ops().forEach(op -> {
            if (!op.isClient()) {
                take(op);
            } else if (!op.isInvoke()
                    && (op.f().equals("txn") || RegisterCall.isOne(history.invocationOf(op)))) {
                take(op, KeyAccess.of(history, history.invocationOf(op)).stream().map(KeyAccess::key)
                        .collect(Collectors.toSet()));
            }
        });
    }

    /** A sentence about them; empty if there are none. */
    public static Optional<String> note(History history) {
        boolean hasFailures = history.clientOps().anyMatch(op -> op.isFail() || op.isInfo());
        return hasFailures ? new StuckKeys(history).sentence() : Optional.empty();
    }

    private void take(Op fault) {
        String name = fault.f().replaceFirst("^\\w+-", "");
        if (fault.f().startsWith("start-") && (!name.equals("partition") || !Partition.of(fault.value()).isEmpty())) {
            faults.add(name);
        } else if (faults.remove(name)) {
            healedNanos = fault.time();
        }
    }

    private void take(Op end, Set<Object> keys) {
        ended++;
        failed += end.isOk() ? 0 : 1;
        if (end.isOk()) {
            succeeded.addAll(keys);
            failures.keySet().removeAll(keys);
            lasting.removeAll(keys);
        } else {
            if (faults.isEmpty() && end.time() > healedNanos + RECOVERY_NANOS) {
                lasting.addAll(keys);
                sinceFault.put(end, healedNanos < 0 ? 0 : end.time() - healedNanos);
            }
            keys.forEach(key -> failures.computeIfAbsent(key, _ -> new ArrayList<>()).add(end));
        }
    }

    private boolean isChance(List<Op> inARow) {
        return inARow.size() < FEWEST_FAILURES || Math.pow(failed / ended, inARow.size()) >= CHANCE;
    }

    private Optional<String> sentence() {
        failures.values().removeIf(this::isChance);
        lasting.retainAll(failures.keySet());
        if (lasting.isEmpty()) {
            return Optional.empty();
        }
        // One such key shows the mistake. Those that never worked were then lost to it, too, also if few asked later.
        boolean haveWorked = succeeded.containsAll(lasting);
        failures.keySet().removeIf(key -> haveWorked ? !lasting.contains(key) : succeeded.contains(key));
        List<Op> all = failures.values().stream().flatMap(List::stream).distinct()
                .sorted(Comparator.comparing(Op::index)).toList();
        String reason = all.stream().collect(Collectors.groupingBy(StuckKeys::reason, Collectors.counting())).entrySet()
                .stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
        List<String> keys = failures.keySet().stream().map(Json::write).toList();
        String where = keys.size() == 1 ? "key " + keys.getFirst()
                : "%s (%s)".formatted(Nouns.count(keys.size(), "key"), Nouns.list(keys, MOST_NAMED));
        Op last = all.stream().filter(sinceFault::containsKey).reduce((_, later) -> later).orElseThrow();
        String since = sinceFault.get(last) == 0 ? "" : ", %.0f s after a fault".formatted(sinceFault.get(last) / 1e9);
        String noun = all.getFirst().f().equals("txn") ? "transaction" : "operation";
        String how = Collections.disjoint(failures.keySet(), succeeded) ? "ever succeeded" : "succeeds any more";
        return Optional.of(("on %s no %s %s: %s failed, mostly with %s, one of them at %s%s. Who releases a lock if "
                + "its owner is not heard?").formatted(where, noun, how, all.size(), reason,
                        Times.seconds(last.time()), since));
    }

    private static String reason(Op end) {
        return end.error() instanceof OpError.Reply reply
                ? Phrases.name(reply) + ", " + Phrases.plain(reply.text()) : "no answer in time";
    }
}
