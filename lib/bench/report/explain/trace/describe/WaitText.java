package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.finding.Frame;
import bench.node.stack.Task;
import bench.node.stack.Wait;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * The text for a chain of waiting tasks (handlers, timers or threads), each of which waits for the next. For example:
 * {@code waits for the lock mu; its holder, A's handler, took it at line 12 and waits in node.rpc for n1 at line 14}.
 *
 * @param taskNames gives what a task is called, such as {@code A's handler}
 */
record WaitText(WaitGraph.Chain chain, Function<Task, String> taskNames) {

    private static final int NANOS_PER_MILLI = 1_000_000;

    /** Returns the text for a step of a trace, which names the node and the first line in other columns. */
    String asStepText() {
        Wait wait = chain.first().waitsFor();
        if (wait.target() instanceof Wait.BlockingSleep(long nanos)) {
            return "%s blocks the whole node for %d ms".formatted(wait.call(), Math.ceilDiv(nanos, NANOS_PER_MILLI));
        }
        return "waits " + describeTarget(wait) + describeLaterLinks();
    }

    /** Returns a whole sentence, which also names the node and the line of the first wait. */
    String asSentence() {
        WaitGraph.Link first = chain.first();
        String ending = chain.isCycle() ? ", which closes the cycle." : ".";
        return first.node() + " " + describeWait(first.waitsFor()) + describeLaterLinks() + ending;
    }

    /** Returns a clause for each task after the first. Each clause begins with a semicolon. */
    private String describeLaterLinks() {
        List<WaitGraph.Link> links = chain.links();
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < links.size(); i++) {
            WaitGraph.Link link = links.get(i);
            String subject = describeSubject(link, links.get(i - 1).waitsFor());
            text.append("; ").append(subject).append(' ').append(describeWait(link.waitsFor()));
        }
        return text.toString();
    }

    /** Names a task by its relation to the wait of the task before it. */
    private String describeSubject(WaitGraph.Link link, Wait previousWait) {
        return switch (previousWait.target()) {
            case Wait.Lock lock -> {
                String whereTaken = lock.lockedAt().isEmpty() ? "" : " took it" + atLine(lock.lockedAt()) + " and";
                yield "its holder, " + taskNames.apply(link.task()) + "," + whereTaken;
            }
            case Wait.Children _ -> "one of those tasks";
            default -> link.node();
        };
    }

    private String describeWait(Wait wait) {
        return "waits " + describeTarget(wait) + atLine(wait.stack());
    }

    private static String describeTarget(Wait wait) {
        return switch (wait.target()) {
            case Wait.Lock lock -> "for the lock " + Printable.brief(lock.name());
            case Wait.Reply reply -> "in " + wait.call() + " for " + reply.from();
            default -> "in " + wait.call();
        };
    }

    /**
     * Names the top of a stack, as in {@code at Main.java:12}, with a leading blank. The file of the first wait is
     * named only once, so other places in that file read {@code at line 14}. Returns "" for an empty stack.
     */
    private String atLine(List<Frame> stack) {
        if (stack.isEmpty()) {
            return "";
        }
        Frame top = stack.getFirst();
        List<Frame> firstStack = chain.first().waitsFor().stack();
        boolean isFirstWait = stack == firstStack; // by identity: a later task may wait at the same line
        boolean isInFirstFile = !firstStack.isEmpty() && firstStack.getFirst().file().equals(top.file());

        if (isInFirstFile && !isFirstWait) {
            return " at line " + top.line();
        }
        return " at " + new File(top.file()).getName() + ":" + top.line();
    }
}
