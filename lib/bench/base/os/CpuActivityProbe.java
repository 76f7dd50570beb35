package bench.base.os;

import module java.base;

/**
 * Tells whether a process computes or waits, and how much processor time it has used. Linux shows that in {@code
 * /proc}. Elsewhere this asks {@code ps}, because Java on macOS knows the processor time of its own process only.
 */
public final class CpuActivityProbe {

    /** A state and a time, as {@code R+ 61:02.50} on macOS and {@code R 1-01:01:02} in POSIX. */
    private static final Pattern PS_LINE =
            Pattern.compile("(\\S)\\S*\\s+(?:(\\d+)-)?(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)");

    /** Running or runnable, and waiting for a disk, which macOS calls U. */
    private static final String BUSY_STATES = "RDU";

    private final Path processes;
    private final String ps;
    private final Map<ProcessHandle, Duration> used = new ConcurrentHashMap<>();

    private record Sample(boolean isBusy, Duration processorTime) {

        static final Sample ENDED = new Sample(false, Duration.ZERO);
    }

    public CpuActivityProbe() {
        this(Path.of("/proc"), "ps");
    }

    /**
     * @param processes a folder as Linux has it, with one for each process; it may be missing
     * @param ps        the program to ask if it is
     */
    public CpuActivityProbe(Path processes, String ps) {
        this.processes = processes;
        this.ps = ps;
    }

    /**
     * Whether a thread of the process runs, or waits only for a processor or a disk. Without Linux, it also counts if
     * the process has used the processor since the last call.
     */
    public boolean computes(ProcessHandle process) {
        if (!isLinux()) {
            Sample now = sample(process);
            Duration before = used.put(process, now.processorTime);
            return now.isBusy || before != null && now.processorTime.compareTo(before) > 0;
        }
        try (Stream<Path> all = Files.list(processes.resolve(process.pid() + "/task"))) {
            return all.anyMatch(thread -> hasState(thread, 'R') || hasState(thread, 'D'));
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /** The processor time that the process has used; zero if it has ended. */
    public Duration processorTime(ProcessHandle process) {
        return isLinux() ? process.info().totalCpuDuration().orElse(Duration.ZERO) : sample(process).processorTime;
    }

    private boolean isLinux() {
        return Files.exists(processes.resolve("self/task"));
    }

    private Sample sample(ProcessHandle process) {
        if (Platform.IS_WINDOWS) { // it has no ps, but there Java knows the time
            return new Sample(false, process.info().totalCpuDuration().orElse(Duration.ZERO));
        }
        try {
            Process asked =
                    Children.start(
                            new ProcessBuilder(ps, "-o", "state=", "-o", "time=", "-p", Long.toString(process.pid()))
                                    .redirectError(ProcessBuilder.Redirect.DISCARD));
            String line = new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Children.await(asked);
            return parse(line.strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Sample.ENDED;
        }
    }

    private static Sample parse(String line) {
        Matcher fields = PS_LINE.matcher(line);
        if (!fields.matches()) {
            return Sample.ENDED;
        }
        IntToLongFunction number = group -> fields.group(group) == null ? 0 : Long.parseLong(fields.group(group));
        Duration time =
                Duration.ofDays(number.applyAsLong(2))
                        .plusHours(number.applyAsLong(3))
                        .plusMinutes(number.applyAsLong(4))
                        .plus(Duration.parse("PT" + fields.group(5) + "S"));
        return new Sample(BUSY_STATES.contains(fields.group(1)), time);
    }

    /** Whether a process or thread waits (S), waits for a disk (D), or runs or wants to (R), as its folder says. */
    public static boolean hasState(Path processOrThread, char state) {
        try {
            String status = Files.readString(processOrThread.resolve("stat"));
            return status.startsWith(") " + state, status.lastIndexOf(')'));
        } catch (IOException e) {
            return false; // it has ended
        }
    }
}
