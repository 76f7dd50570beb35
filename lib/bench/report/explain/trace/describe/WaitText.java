package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * Says what a task waits for, and what that waits for in turn.
 *
 * @param names gives what a task is called, such as {@code A's handler}
 */
record WaitText(WaitGraph.Chain chain, Function<Task, String> names) {

    String ofStep() {
        Wait wait = chain.first().waitsFor();
        if (wait.target() instanceof Wait.BlockingSleep(long nanos)) {
            return "%s blocks the whole node for %d ms".formatted(wait.call(), Math.ceilDiv(nanos, 1_000_000));
        }
        return "waits " + purpose(wait) + clauses();
    }

    /** A whole sentence. */
    String ofFinding() {
        return "%s waits %s%s%s%s."
                .formatted(
                        chain.first().node(),
                        purpose(chain.first().waitsFor()),
                        at(chain.first().waitsFor().stack()),
                        clauses(),
                        chain.isCycle() ? ", which closes the cycle" : "");
    }

    private String clauses() {
        return IntStream.range(1, chain.links().size()).mapToObj(this::clause).collect(Collectors.joining());
    }

    private String clause(int index) {
        WaitGraph.Link link = chain.links().get(index);
        String subject =
                switch (chain.links().get(index - 1).waitsFor().target()) {
                    case Wait.Lock lock ->
                            "its holder, "
                                    + names.apply(link.task())
                                    + ","
                                    + (lock.lockedAt().isEmpty() ? "" : " took it" + at(lock.lockedAt()) + " and");
                    case Wait.Children _ -> "one of those tasks";
                    default -> link.node();
                };
        return "; %s waits %s%s".formatted(subject, purpose(link.waitsFor()), at(link.waitsFor().stack()));
    }

    private static String purpose(Wait wait) {
        return switch (wait.target()) {
            case Wait.Lock lock -> "for the lock " + Printable.brief(lock.name());
            case Wait.Reply reply -> "in " + wait.call() + " for " + reply.from();
            default -> "in " + wait.call();
        };
    }

    /** The file of the first wait is named once, beside the step or in the sentence. */
    private String at(List<Frame> stack) {
        List<Frame> first = chain.first().waitsFor().stack();
        if (stack.isEmpty()) {
            return "";
        }
        Frame line = stack.getFirst();
        boolean isFileNamed = stack != first && !first.isEmpty() && first.getFirst().file().equals(line.file());
        return " at " + (isFileNamed ? "line " : new File(line.file()).getName() + ":") + line.line();
    }
}
