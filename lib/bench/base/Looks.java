package bench.base;

import module java.base;

/**
 * Repeated looks at processes: does one compute, or does it wait? Linux tells it of each thread. Elsewhere a process
 * computes if it has used the processor since the last look.
 */
public final class Looks {

    private final Function<ProcessHandle, Path> threads;
    private final Map<ProcessHandle, Duration> used = new ConcurrentHashMap<>();

    public Looks() {
        this(Path.of("/proc"));
    }

    /** @param processes a folder as Linux has it, with one for each process; it may be missing */
    public Looks(Path processes) {
        this.threads = process -> processes.resolve(process.pid() + "/task");
    }

    /**
     * Whether a thread of the process runs, or waits only for a processor or a disk. At a first look without Linux,
     * that is taken for granted.
     */
    public boolean computes(ProcessHandle process) {
        Path folder = threads.apply(process);
        if (!Files.exists(folder)) {
            Duration now = process.info().totalCpuDuration().orElse(Duration.ZERO);
            return process.isAlive() && !now.equals(used.put(process, now));
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.anyMatch(thread -> hasState(thread, 'R') || hasState(thread, 'D'));
        } catch (IOException e) {
            return false; // it has ended
        }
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
