package bench.base.os;

import module java.base;

/**
 * A timeout for a process that holds on a busy machine, too. It counts the time in which the process is idle, and the
 * processor time that it uses, but not the time that it waits for a processor.
 */
public final class ProcessTimeout {

    /** For a process that is never idle, but computes little. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private static final Duration TICK = Duration.ofMillis(250);

    private final Process process;
    private final Duration maxProcessorTime;
    private final CpuActivityProbe cpu = new CpuActivityProbe();

    /** @param maxProcessorTime what the process and its descendants may use in all, since their start */
    public ProcessTimeout(Process process, Duration maxProcessorTime) {
        this.process = process;
        this.maxProcessorTime = maxProcessorTime;
    }

    /** Waits for something from the process. Empty if the time is up, or if the event is null or throws. */
    public <T> Optional<T> await(Callable<T> event, Duration maxIdle) throws InterruptedException {
        FutureTask<T> result = new FutureTask<>(event);
        Thread waiter = Thread.ofPlatform().daemon().start(result);
        Duration idle = Duration.ZERO;
        for (Duration waited = TICK; !waiter.join(TICK); waited = waited.plus(TICK)) {
            List<ProcessHandle> all = family();
            idle = all.stream().anyMatch(cpu::computes) ? idle : idle.plus(TICK);
            if (idle.compareTo(maxIdle) >= 0 || isUsedUp(all) || waited.equals(MAX_WAIT)) {
                return Optional.empty();
            }
        }
        return result.state() == Future.State.SUCCESS ? Optional.ofNullable(result.resultNow()) : Optional.empty();
    }

    /** Whether the process computes or waits for a processor right now, and has processor time left. */
    public boolean isAtWork() {
        List<ProcessHandle> all = family();
        return all.stream().anyMatch(cpu::computes) && !isUsedUp(all);
    }

    private List<ProcessHandle> family() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }

    private boolean isUsedUp(List<ProcessHandle> all) {
        Duration used = all.stream().map(cpu::processorTime).reduce(Duration.ZERO, Duration::plus);
        return used.compareTo(maxProcessorTime) >= 0;
    }
}
