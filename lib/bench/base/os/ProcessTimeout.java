package bench.base.os;

import module java.base;

/**
 * A timeout for a process that does not expire merely because the machine is busy. It has separate limits for the time
 * in which the process is idle, and for the processor time that it uses. Time in which the process waits for a
 * processor counts towards neither. The descendants of the process count as a part of it.
 */
public final class ProcessTimeout {

    /**
     * The limit on the total wait, for a process that is never idle but gets little processor time. It must be a
     * multiple of {@link #POLL_INTERVAL}, because {@link #await} compares the elapsed time with it for equality.
     */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    /** How often the process is inspected. A shorter interval would measure idle time more exactly, but cost more. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final Process process;
    private final Duration maxProcessorTime;
    private final CpuActivityProbe cpu = new CpuActivityProbe();

    /** @param maxProcessorTime how much the process and its descendants may use together, counted from their start */
    public ProcessTimeout(Process process, Duration maxProcessorTime) {
        this.process = process;
        this.maxProcessorTime = maxProcessorTime;
    }

    /**
     * Runs a call that waits for the process, such as a read of its output, on another thread. Returns the call's
     * result. Empty if the timeout expires first, or if the call throws or returns null.
     *
     * @param maxIdle how long the process may be idle in total during this call
     */
    public <T> Optional<T> await(Callable<T> blockingCall, Duration maxIdle) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(blockingCall);
        Thread waiter = Thread.ofPlatform().daemon().start(task);

        Duration waited = Duration.ZERO;
        Duration idle = Duration.ZERO;
        while (!waiter.join(POLL_INTERVAL)) {
            List<ProcessHandle> processes = processTree();
            waited = waited.plus(POLL_INTERVAL);
            if (!isAnyComputing(processes)) {
                idle = idle.plus(POLL_INTERVAL);
            }
            if (idle.compareTo(maxIdle) >= 0 || isProcessorTimeUsedUp(processes) || waited.equals(MAX_WAIT)) {
                return Optional.empty();
            }
        }

        return task.state() == Future.State.SUCCESS ? Optional.ofNullable(task.resultNow()) : Optional.empty();
    }

    /** Whether the process is computing or waiting for a processor right now, and still has processor time left. */
    public boolean isAtWork() {
        List<ProcessHandle> processes = processTree();
        return isAnyComputing(processes) && !isProcessorTimeUsedUp(processes);
    }

    private List<ProcessHandle> processTree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }

    private boolean isAnyComputing(List<ProcessHandle> processes) {
        return processes.stream().anyMatch(cpu::isComputing);
    }

    private boolean isProcessorTimeUsedUp(List<ProcessHandle> processes) {
        Duration used = processes.stream().map(cpu::processorTime).reduce(Duration.ZERO, Duration::plus);
        return used.compareTo(maxProcessorTime) >= 0;
    }
}
