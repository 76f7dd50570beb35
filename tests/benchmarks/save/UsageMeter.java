import module java.base;

/** Measures the time and memory that a command and all its descendants use during one test. It reads Linux's /proc. */
final class UsageMeter {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(200);

    /** The unit of CPU times in /proc (USER_HZ). */
    private static final double TICKS_PER_SECOND = 100;

    // Fields of /proc/PID/stat, numbered as in proc_pid_stat(5).
    private static final int FIRST_FIELD_AFTER_NAME = 3;
    private static final List<Integer> OWN_TIME_FIELDS = List.of(14, 15); // utime, stime
    private static final List<Integer> ENDED_CHILDREN_TIME_FIELDS = List.of(16, 17); // cutime, cstime

    private final long startNanos = System.nanoTime();
    private final long startTicks = ticksOfAllCommands();
    private final AtomicLong peakBytes = new AtomicLong();
    private final ScheduledExecutorService sampler =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    /** @param peakMegabytes the largest sum of the processes' resident memory */
    record Usage(double seconds, double cpuSeconds, double peakMegabytes) {}

    /** Starts to measure. The CPU time includes the other commands that this JVM has started, so they must be idle. */
    UsageMeter(ProcessHandle command) {
        Runnable sample = () -> peakBytes.accumulateAndGet(residentBytesOfTree(command), Math::max);
        sampler.scheduleAtFixedRate(sample, 0, SAMPLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the time since the start. */
    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    Usage stop() {
        double seconds = seconds();
        double cpuSeconds = (ticksOfAllCommands() - startTicks) / TICKS_PER_SECOND;
        sampler.close();
        return new Usage(seconds, cpuSeconds, peakBytes.get() / 1e6);
    }

    /** Returns the CPU time of all descendants of this JVM. That of an ended process is in its parent's account. */
    private static long ticksOfAllCommands() {
        long ticks = sumOfFields(ProcessHandle.current(), ENDED_CHILDREN_TIME_FIELDS);
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            ticks += sumOfFields(process, OWN_TIME_FIELDS) + sumOfFields(process, ENDED_CHILDREN_TIME_FIELDS);
        }
        return ticks;
    }

    private static long sumOfFields(ProcessHandle process, List<Integer> fieldNumbers) {
        Optional<String> stat = readProcFile(process, "stat");
        if (stat.isEmpty()) {
            return 0;
        }
        String afterName = stat.get().substring(stat.get().lastIndexOf(')') + 1); // a name may contain spaces
        String[] fields = afterName.strip().split(" ");
        return fieldNumbers.stream().mapToLong(number -> Long.parseLong(fields[number - FIRST_FIELD_AFTER_NAME])).sum();
    }

    private static long residentBytesOfTree(ProcessHandle root) {
        return residentBytes(root) + root.descendants().mapToLong(UsageMeter::residentBytes).sum();
    }

    static long residentBytes(ProcessHandle process) {
        for (String line : readProcFile(process, "status").orElse("").split("\n")) {
            if (line.startsWith("VmRSS:")) {
                long kibibytes = Long.parseLong(line.replaceAll("\\D", ""));
                return kibibytes * 1024;
            }
        }
        return 0; // the process has ended
    }

    /** Returns a file of /proc/PID, or empty if the process has ended. */
    private static Optional<String> readProcFile(ProcessHandle process, String name) {
        try {
            return Optional.of(Files.readString(Path.of("/proc", Long.toString(process.pid()), name)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
