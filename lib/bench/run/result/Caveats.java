package bench.run.result;

import module java.base;
import bench.base.text.Nouns;
import bench.check.Phrases;
import bench.check.elle.Mop;
import bench.check.kafka.OpRecords;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Partition;
import bench.history.format.Json;
import bench.net.EventLoop.Lateness;
import bench.run.TestOptions;

/** Facts about a test that a reader should know before trusting its verdict. */
public final class Caveats {

    /** If events are this late, the bench may distort a latency quantile noticeably. */
    private static final long LATE_MILLIS = 5;
    private static final double FEW_SUCCEEDED = 0.5;

    private static final int MOST_KINDS = 3;
    private static final Set<Integer> NEVER_A_MISTAKE = Set.of(0, 11, 14, 30); // time-out, unavailable, abort, conflict
    private static final Set<Integer> ABOUT_A_KEY = Set.of(20, 21, 22); // it is missing, is there, has another value
    private static final Pattern TIME_IS_UP = Pattern.compile("(?i).*(time.?out|timed out|deadline|not answered).*",
            Pattern.DOTALL);

    private Caveats() {
    }

    /** Says how long the network was cut. Some partitions cut nothing, such as a minority third or a ring of two. */
    public static String partitions(History history) {
        List<Op> partitions = history.ops().stream().filter(op -> op.f().equals("start-partition")).toList();
        List<Op> effective = partitions.stream().filter(op -> !Partition.of(op.value()).isEmpty()).toList();
        long cutNanos = effective.stream().mapToLong(begin -> history.ops().stream().skip(begin.index())
                .filter(op -> op.f().equals("stop-partition")).findFirst().orElse(begin).time() - begin.time()).sum();
        if (effective.isEmpty()) {
            return "no partition blocked any link, so the verdict says nothing about partitions; run it again, or with "
                    + "more nodes";
        }
        return "the network was partitioned for %.1f s".formatted(cutNanos / 1e9)
                + (effective.size() == partitions.size() ? ""
                        : ", by %d of %d partitions".formatted(effective.size(), partitions.size()));
    }

    /** Says that the machine was too busy for exact latencies; empty if it was not. */
    public static Optional<String> lateness(Lateness lateness) {
        return Optional.of(lateness.quantileMillis(0.99)).filter(late -> late >= LATE_MILLIS)
                .map(late -> ("the bench itself was late because the machine is busy: 1 %% of events came at least "
                        + "%d ms late, so latencies may be too long by that much (at most %d ms)")
                        .formatted(late, lateness.quantileMillis(1)));
    }

    /**
     * Says that few operations succeeded, or that a kind of step in transactions never did, unless it need not. Such a
     * history can still be valid, because Maelstrom only asks that each kind of operation succeeded once.
     */
    public static Optional<String> failures(History history, Set<String> exempt) {
        List<Op> completions = history.clientOps().filter(op -> !op.isInvoke() && !exempt.contains(op.f())).toList();
        long ok = completions.stream().filter(Op::isOk).count();
        if (ok == completions.size()) {
            return Optional.empty();
        }
        Set<String> never = kinds(completions.stream());
        never.removeAll(kinds(completions.stream().filter(Op::isOk)));
        if (never.isEmpty() && ok >= FEW_SUCCEEDED * completions.size()) {
            return Optional.empty();
        }
        return Optional.of("%.0f %% of %s succeeded%s".formatted(100.0 * ok / completions.size(),
                Nouns.count(completions.size(), "operation"),
                never.isEmpty() ? "" : "; never: " + String.join(", ", never)));
    }

    /** Says that reads succeeded, but none of the final ones did. A total, for example, is checked in these alone. */
    public static Optional<String> finalReads(History history) {
        List<Op> reads = history.clientOps().filter(op -> !op.isInvoke() && op.f().equals("read")).toList();
        boolean succeeded = reads.stream().anyMatch(Op::isOk);
        List<Op> last = reads.stream().filter(Op::isFinal).toList();
        return succeeded && !last.isEmpty() && last.stream().noneMatch(Op::isOk)
                ? Optional.of("no final read succeeded, so the verdict says nothing about what nodes had at the end")
                : Optional.empty();
    }

    /**
     * Says that Kafka polls named a key, but only ever with an empty list. That is correct for a key without messages,
     * but upstream Maelstrom's checker throws an exception when it looks for the key's last polled message.
     */
    public static Optional<String> alwaysEmptyKey(History history, TestOptions options) {
        if (!options.workload().equals("kafka")) {
            return Optional.empty();
        }
        Map<String, Boolean> isAlwaysEmpty = new LinkedHashMap<>();
        history.clientOps().filter(op -> op.isOk() && op.f().equals("poll")).forEach(poll -> OpRecords.of(poll)
                .messages().forEach((key, polled) -> isAlwaysEmpty.merge(key, polled.isEmpty(), Boolean::logicalAnd)));
        return isAlwaysEmpty.keySet().stream().filter(isAlwaysEmpty::get).findFirst().map(key ->
                ("polls named key %s, but never with a message. Upstream Maelstrom gives no verdict on such a run, so "
                        + "leave keys without messages out of poll_ok").formatted(Json.write(key)));
    }

    /** The kinds of operations, and those of the steps of transactions. */
    private static Set<String> kinds(Stream<Op> ops) {
        Set<String> kinds = new LinkedHashSet<>();
        ops.forEach(op -> {
            kinds.add(op.f());
            if (op.f().equals("txn")) {
                Mop.all(op.value()).forEach(mop -> kinds.add(mop.f().name()));
            }
        });
        return kinds;
    }

    /**
     * Says with which errors nodes answered their clients, such as {@code n0 answered 23 broadcasts with error 13:
     * interface conversion}, the most frequent kind first. Maelstrom accepts any error, and prints none. But an error
     * that a node did not mean to send, such as that of a failed handler, is a mistake in its code. A kind of operation
     * that never succeeded is left out, because the verdict tells of its error.
     */
    public static List<String> errorReplies(History history, TestOptions options) {
        Set<String> succeeded = history.clientOps().filter(Op::isOk).map(Op::f).collect(Collectors.toSet());
        boolean hasFaults = history.ops().stream().anyMatch(op -> !op.isClient());
        Map<String, List<Mistake>> kinds = history.clientOps()
                .filter(op -> op.error() != null && succeeded.contains(op.f()))
                .flatMap(op -> op.error() instanceof OpError.Reply error
                        && isMistake(error, options.workload(), hasFaults)
                        ? Stream.of(new Mistake(op.f(), options.settings().nodeOf(op.process()), error)) : null)
                .collect(Collectors.groupingBy(Mistake::kind, LinkedHashMap::new, Collectors.toList()));
        return kinds.values().stream().sorted(Comparator.comparing(List<Mistake>::size).reversed())
                .limit(MOST_KINDS).map(Caveats::errorReply).toList();
    }

    /** Whether no right node sends this error on purpose. */
    private static boolean isMistake(OpError.Reply error, String workload, boolean hasFaults) {
        return !NEVER_A_MISTAKE.contains(error.code())
                && (ABOUT_A_KEY.contains(error.code()) ? !workload.equals("lin-kv")
                        : !hasFaults || !TIME_IS_UP.matcher(error.text()).matches());
    }

    /** An operation that a node answered with an error by mistake. */
    private record Mistake(String f, String node, OpError.Reply error) {

        /** Errors of one code are one kind if their texts differ only in values. */
        String kind() {
            return f + " " + error.code() + " " + Phrases.withoutValues(error.text());
        }
    }

    private static String errorReply(List<Mistake> same) {
        String f = same.getFirst().f();
        String noun = switch (f) {
            case "txn" -> "transaction";
            case "cas", "echo", "generate" -> f + " request";
            default -> f;
        };
        OpError.Reply error = same.getFirst().error();
        return "%s answered %s with %s: %s".formatted(
                Nouns.list(same.stream().map(Mistake::node).distinct().toList(), 1), Nouns.count(same.size(), noun),
                Phrases.name(error), Phrases.plain(error.text()));
    }
}
