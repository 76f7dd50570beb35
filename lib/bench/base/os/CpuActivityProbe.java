package bench.base.os;

import module java.base;

/**
 * Tells whether a process is computing or idle, and how much processor time it has used. On Linux it reads
 * {@code /proc}. On macOS it runs {@code ps}, because Java there knows the processor time of its own process only.
 */
public final class CpuActivityProbe {

    /** Matches a state and a time from {@code ps}: {@code R+ 61:02.50} on macOS, or {@code R 1-01:01:02} in POSIX. */
    private static final Pattern PS_LINE =
            Pattern.compile(
                    "(?<state>\\S)\\S*\\s+"
                            + "(?:(?<days>\\d+)-)?(?:(?<hours>\\d+):)?"
                            + "(?<minutes>\\d+):(?<seconds>\\d+(?:[.,]\\d+)?)");

    /** The states in {@code ps} that count as busy: running or runnable (R), and waiting for a disk (D; U on macOS). */
    private static final String BUSY_STATES = "RDU";

    private final Path procFolder;
    private final String psProgram;

    /** The processor time of each process at the last call of {@link #isComputing}. Not used on Linux. */
    private final Map<ProcessHandle, Duration> lastProcessorTimes = new ConcurrentHashMap<>();

    /** One observation of a process on a system without {@code /proc}. */
    private record Sample(boolean isBusy, Duration processorTime) {

        static final Sample ENDED = new Sample(false, Duration.ZERO);
    }

    public CpuActivityProbe() {
        this(Path.of("/proc"), "ps");
    }

    /**
     * Creates a probe with other sources, so that a test can imitate another operating system.
     *
     * @param procFolder a folder like Linux's {@code /proc}. It need not exist
     * @param psProgram the program to run as {@code ps} if that folder does not exist
     */
    public CpuActivityProbe(Path procFolder, String psProgram) {
        this.procFolder = procFolder;
        this.psProgram = psProgram;
    }

    /**
     * Whether a thread of the process is running, or waits only for a processor or a disk. On systems other than Linux,
     * a process also counts as computing if it has used processor time since the last call.
     */
    public boolean isComputing(ProcessHandle process) {
        if (hasProcFolder()) {
            return hasBusyThread(process);
        }
        Sample now = sample(process);
        Duration before = lastProcessorTimes.put(process, now.processorTime);
        boolean hasUsedProcessor = before != null && now.processorTime.compareTo(before) > 0;
        return now.isBusy || hasUsedProcessor;
    }

    /** Returns the processor time that the process has used, or zero if it has ended. */
    public Duration processorTime(ProcessHandle process) {
        return hasProcFolder() ? processorTimeFromJava(process) : sample(process).processorTime;
    }

    private static Duration processorTimeFromJava(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private boolean hasProcFolder() {
        return Files.exists(procFolder.resolve("self/task"));
    }

    private boolean hasBusyThread(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(procFolder.resolve(process.pid() + "/task"))) {
            return threads.anyMatch(thread -> hasState(thread, 'R') || hasState(thread, 'D'));
        } catch (IOException e) {
            return false; // the process has ended
        }
    }

    /**
     * Whether a process or thread is in this state, on Linux.
     *
     * @param processOrThread its folder in {@code /proc}
     * @param state R for running or runnable, S for sleeping, or D for waiting for a disk
     */
    public static boolean hasState(Path processOrThread, char state) {
        try {
            return ProcessStat.read(processOrThread).hasState(state);
        } catch (IOException e) {
            return false; // the process or thread has ended
        }
    }

    private Sample sample(ProcessHandle process) {
        if (Platform.IS_WINDOWS) { // Windows has no ps, so the state is unknown, but Java knows the time
            return new Sample(false, processorTimeFromJava(process));
        }
        try {
            return parsePsLine(runPs(process));
        } catch (InterruptedIOException e) {
            return Sample.ENDED;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String runPs(ProcessHandle process) throws IOException {
        String pid = Long.toString(process.pid());
        ProcessBuilder builder = new ProcessBuilder(psProgram, "-o", "state=", "-o", "time=", "-p", pid);
        return Children.capture(builder).out().strip();
    }

    private static Sample parsePsLine(String line) {
        Matcher fields = PS_LINE.matcher(line);
        if (!fields.matches()) {
            return Sample.ENDED;
        }
        Duration time =
                Duration.ofDays(numberOrZero(fields.group("days")))
                        .plusHours(numberOrZero(fields.group("hours")))
                        .plusMinutes(numberOrZero(fields.group("minutes")))
                        .plus(Duration.parse("PT" + fields.group("seconds") + "S")); // accepts a decimal point or comma
        return new Sample(BUSY_STATES.contains(fields.group("state")), time);
    }

    private static long numberOrZero(String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }
}
