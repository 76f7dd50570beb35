package bench.report.explain.source;

import module java.base;
import bench.base.text.Nouns;
import bench.finding.Frame;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.node.stack.ThreadState.LockHolder;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceFiles.Line;

/**
 * Describes where threads are stuck, in the terms of their language. For example: "At the end, 2 goroutines of n1 wait
 * at main.go:40 for a lock that was locked at main.go:31 by a goroutine that has ended."
 */
record StuckThreadText(SourceFiles files) {

    /**
     * A place where threads are stuck in the same way. All of them are described in one sentence.
     *
     * @param line         where the threads wait
     * @param holderClause says who holds the lock that they wait for; empty if there is none, or if that is not known
     * @param quotedLine   the line to show: where an abandoned lock was taken, or else where the threads wait
     */
    record Place(Kind kind, Line line, String holderClause, Line quotedLine) {}

    /** Returns where a thread is stuck. Empty if its stack has no line of the user's code. */
    Optional<Place> placeOf(ThreadState thread) {
        Optional<Line> waitsAt = innermostUserLine(thread.stack());
        if (waitsAt.isEmpty()) {
            return Optional.empty();
        }
        Line line = waitsAt.get();
        String holderClause = describeLockHolder(thread, line);
        return Optional.of(new Place(thread.kind(), line, holderClause, whereLockWasAbandoned(thread).orElse(line)));
    }

    /** Returns the sentence about a place, with its source code. The list has the node of each thread stuck there. */
    SourceExcerpt quote(Place place, List<String> nodes) {
        return files.quote(describe(place, nodes), place.quotedLine, List.of());
    }

    /** Returns where the lock that a thread waits for was taken, if its holder has ended. The bug is there. */
    private Optional<Line> whereLockWasAbandoned(ThreadState thread) {
        return thread.holder()
                .filter(holder -> holder.status() == LockHolder.Status.ENDED)
                .flatMap(holder -> innermostUserLine(holder.lockedAt()));
    }

    private Optional<Line> innermostUserLine(List<Frame> stack) {
        return files.userLines(stack).stream().findFirst();
    }

    private String describe(Place place, List<String> nodes) {
        String nodeNames = Nouns.list(nodes.stream().distinct().toList());
        String lineName = files.describeLocation(place.line);
        if (place.kind == Kind.RUNNING) {
            return "%s was running at %s when it was stopped, and did not wait.".formatted(nodeNames, lineName);
        }

        String threads = Nouns.count(nodes.size(), threadNoun(place.line));
        String verb = nodes.size() == 1 ? "waits" : "wait";
        String purpose =
                switch (place.kind) {
                    case LOCK -> " for a lock" + place.holderClause;
                    case PUT -> isGo(place.line) ? " to send on a channel" : " for room in a queue";
                    case TAKE -> isGo(place.line) ? " to receive from a channel" : " for an item of a queue";
                    case SLEEP -> " for time to pass";
                    case INPUT -> " for input";
                    case WAIT, RUNNING -> "";
                };
        return "At the end, %s of %s %s at %s%s.".formatted(threads, nodeNames, verb, lineName, purpose);
    }

    /** Returns a relative clause about the lock that a thread waits for, or "" if its holder is not known. */
    private String describeLockHolder(ThreadState thread, Line waitsAt) {
        if (thread.holder().isEmpty()) {
            return "";
        }
        LockHolder holder = thread.holder().get();
        Optional<Line> lockedAt = innermostUserLine(holder.lockedAt());
        if (lockedAt.isEmpty()) {
            return "";
        }

        String where = lockedAt.get().equals(waitsAt) ? "there" : "at " + files.describeLocation(lockedAt.get());
        String noun = threadNoun(waitsAt);
        String byWhom =
                switch (holder.status()) {
                    case SAME_THREAD -> "the same " + noun;
                    case ALIVE -> "another " + noun + describeWaitOf(holder);
                    case ENDED -> "a " + noun + " that has ended";
                };
        return " that was locked %s by %s".formatted(where, byWhom);
    }

    private String describeWaitOf(LockHolder holder) {
        return innermostUserLine(holder.waitsAt())
                .map(line -> ", which waits at " + files.describeLocation(line))
                .orElse("");
    }

    /** Returns what a thread is called in the language of this line. */
    private static String threadNoun(Line line) {
        if (isGo(line)) {
            return "goroutine";
        }
        return line.file().toString().endsWith(".java") ? "handler" : "thread";
    }

    private static boolean isGo(Line line) {
        return line.file().toString().endsWith(".go");
    }
}
