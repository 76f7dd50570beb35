package bench.node.jvm;

import module java.base;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.program.java.HelperInternals;

/** Explains a node whose running handler needs a lock that a waiting handler holds. Neither can ever continue. */
record DeadlockDetector(Script script) {

    /** @param threads all threads of a node, of which none is running */
    Optional<NodeError> explain(List<Thread> threads) {
        List<StackTraceElement[]> waiting =
                threads.stream()
                        .sorted(Comparator.comparingLong(Thread::threadId))
                        .map(Thread::getStackTrace)
                        .filter(trace -> HelperInternals.waitingCall(trace).isPresent())
                        .toList();
        for (Thread thread : threads) {
            StackTraceElement[] trace = thread.getStackTrace();
            boolean isMonitor = thread.getState() == Thread.State.BLOCKED;
            if (!waiting.isEmpty()
                    && script.place(trace).isPresent()
                    && (isMonitor || Stream.of(trace).anyMatch(DeadlockDetector::isLock))) {
                // The JVM does not say which virtual thread owns a monitor, so all candidates are named.
                String holders =
                        waiting.stream()
                                .map(other ->
                                        HelperInternals.waitingCall(other).orElseThrow()
                                                + script.place(other).map(" at "::concat).orElse(""))
                                .distinct()
                                .collect(Collectors.joining(" or "));
                return Optional.of(
                        Type.DEADLOCK.with(
                                script.place(trace).orElseThrow(), holders, isMonitor ? "synchronized" : "the Lock"));
            }
        }
        return Optional.empty();
    }

    private static boolean isLock(StackTraceElement frame) {
        return frame.getClassName().matches("java\\.util\\.concurrent\\.locks\\.\\w+Lock\\b.*");
    }
}
