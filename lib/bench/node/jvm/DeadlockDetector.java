package bench.node.jvm;

import module java.base;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.program.java.HelperInternals;

/**
 * Detects a script whose current handler is blocked on a lock that a suspended handler holds.
 *
 * <p>For example, a handler calls {@code node.rpc} inside a {@code synchronized} block. The helper
 * ({@code lib/Maelstrom.java}) suspends that handler and runs the next one, which blocks on the same monitor. As
 * handlers run one at a time, neither can ever continue.
 */
record DeadlockDetector(Script script) {

    /** Matches the JDK's lock classes and their nested classes, such as {@code ReentrantLock$Sync}. */
    private static final Pattern LOCK_CLASS = Pattern.compile("java\\.util\\.concurrent\\.locks\\.\\w+Lock\\b.*");

    /**
     * Returns the node error that describes the deadlock, or empty if there is none.
     *
     * @param threads all threads of a node, of which none is running
     */
    Optional<NodeError> explain(List<Thread> threads) {
        List<StackTraceElement[]> suspended = stacksOfSuspendedHandlers(threads);
        if (suspended.isEmpty()) {
            return Optional.empty();
        }

        for (Thread thread : threads) {
            StackTraceElement[] trace = thread.getStackTrace();
            boolean waitsForMonitor = thread.getState() == Thread.State.BLOCKED;
            boolean waitsForLock = Stream.of(trace).anyMatch(DeadlockDetector::isInLock);
            Optional<String> blockedAt = script.place(trace);
            if (blockedAt.isPresent() && (waitsForMonitor || waitsForLock)) {
                String lock = waitsForMonitor ? "synchronized" : "the Lock";
                return Optional.of(Type.DEADLOCK.with(blockedAt.get(), describePossibleHolders(suspended), lock));
            }
        }
        return Optional.empty();
    }

    /** Returns the stack traces of the threads that wait in a method of the helper, oldest thread first. */
    private static List<StackTraceElement[]> stacksOfSuspendedHandlers(List<Thread> threads) {
        return threads.stream()
                .sorted(Comparator.comparingLong(Thread::threadId))
                .map(Thread::getStackTrace)
                .filter(trace -> HelperInternals.waitingCall(trace).isPresent())
                .toList();
    }

    /** Lists where all suspended handlers wait, because the JVM does not say which virtual thread owns a monitor. */
    private String describePossibleHolders(List<StackTraceElement[]> suspended) {
        return suspended.stream().map(this::describeWait).distinct().collect(Collectors.joining(" or "));
    }

    /** Returns where a suspended handler waits, such as {@code node.rpc at kafka.java:31}. */
    private String describeWait(StackTraceElement[] trace) {
        String call = HelperInternals.waitingCall(trace).orElseThrow();
        Optional<String> place = script.place(trace);
        return place.isPresent() ? call + " at " + place.get() : call;
    }

    private static boolean isInLock(StackTraceElement frame) {
        return LOCK_CLASS.matcher(frame.getClassName()).matches();
    }
}
