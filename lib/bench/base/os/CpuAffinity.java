package bench.base.os;

import module java.base;

/**
 * Pins threads and processes to a single processor, with Linux's {@code taskset}. Without that program, it does
 * nothing.
 *
 * <p>The simulator and its nodes take turns, and never run at the same time. Waking another processor for each turn
 * takes longer than the turn itself. On two cores, {@code maelstrom challenge 3d tests/benchmarks/nodes/all_levels.go
 * --engine sim} takes 7.1 s (8.6 s of CPU time) with pinning, and 10.4 s (11.0 s) without.
 */
public final class CpuAffinity {

    /** A link to the current thread's folder in {@code /proc}, whose name is the thread's id. */
    private static final Path THREAD_FOLDER = Path.of("/proc/thread-self");

    /** Finds a line such as {@code Cpus_allowed_list: 0-3,8} in a thread's file {@code status}. */
    private static final Pattern ALLOWED_LINE = Pattern.compile("(?m)^Cpus_allowed_list:\\s*(?<ranges>.+)$");

    /** The number of the field "processor" in a thread's file {@code stat}; see proc_pid_stat(5). */
    private static final int PROCESSOR_FIELD = 39;

    /** Maps the number of a processor to the thread that has claimed it. A claim lasts until that thread ends. */
    private static final Map<String, Thread> OWNERS = new HashMap<>();

    private CpuAffinity() {}

    /**
     * Pins this process, and all processes that it starts, to one processor.
     *
     * @param workerNumber this process's number among the workers of a command, which spreads them over the processors
     */
    public static void pinToOneProcessor(int workerNumber) throws IOException, InterruptedException {
        List<String> processors = allowedProcessors();
        if (!processors.isEmpty()) {
            pinProcess(ProcessHandle.current(), processors.get(workerNumber % processors.size()));
        }
    }

    /** Pins the current platform thread as {@link #pinThread} does, and the given process to the same processor. */
    public static void pinThreadAndProcess(ProcessHandle process) throws IOException, InterruptedException {
        Optional<String> processor = claimAndPinProcessor();
        if (processor.isPresent()) {
            pinProcess(process, processor.get());
        }
    }

    /**
     * Pins the current platform thread to a processor that no other thread has claimed, if there is one. Threads and
     * processes that it starts later inherit that processor.
     */
    public static void pinThread() {
        try {
            claimAndPinProcessor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Pins the current thread to an unclaimed processor, unless it already has one, and returns that processor. Empty
     * if all processors are claimed, or if there is only one. The class's lock guards {@link #OWNERS}.
     */
    private static synchronized Optional<String> claimAndPinProcessor() throws IOException, InterruptedException {
        OWNERS.values().removeIf(owner -> !owner.isAlive());
        Optional<String> alreadyClaimed = processorClaimedBy(Thread.currentThread());
        if (alreadyClaimed.isPresent()) {
            return alreadyClaimed;
        }
        List<String> allowed = allowedProcessors();
        if (allowed.size() < 2) {
            return Optional.empty();
        }

        // The current processor comes first: Linux has chosen it, and knows what other programs are doing.
        Stream<String> candidates = Stream.concat(Stream.of(currentProcessor()), allowed.stream());
        Optional<String> free = candidates.filter(processor -> !OWNERS.containsKey(processor)).findFirst();
        if (free.isPresent()) {
            OWNERS.put(free.get(), Thread.currentThread());
            taskset("--pid", free.get(), threadId());
        }
        return free;
    }

    private static Optional<String> processorClaimedBy(Thread thread) {
        return OWNERS.keySet().stream().filter(processor -> OWNERS.get(processor) == thread).findFirst();
    }

    private static void pinProcess(ProcessHandle process, String processor) throws InterruptedException {
        taskset("--all-tasks", "--pid", processor, Long.toString(process.pid()));
    }

    private static void taskset(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("taskset", "--cpu-list"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            builder.start().waitFor();
        } catch (IOException e) {
            // There is no taskset. The work takes longer, but has the same result.
        }
    }

    // ---- where the current thread runs, from Linux's /proc ----

    /** Returns the id that Linux has for this thread, which differs from Java's. */
    private static String threadId() throws IOException {
        return Files.readSymbolicLink(THREAD_FOLDER).getFileName().toString();
    }

    /** Returns the number of the processor on which this thread has last run. */
    private static String currentProcessor() throws IOException {
        return Long.toString(ProcessStat.read(THREAD_FOLDER).field(PROCESSOR_FIELD));
    }

    /** Returns the processors on which the current thread may run. Empty if this is not Linux. */
    private static List<String> allowedProcessors() throws IOException {
        Path status = THREAD_FOLDER.resolve("status");
        if (!Files.exists(status)) {
            return List.of();
        }
        Matcher line = ALLOWED_LINE.matcher(Files.readString(status));
        if (!line.find()) {
            return List.of();
        }
        return Stream.of(line.group("ranges").split(",")).flatMap(CpuAffinity::expandRange).toList();
    }

    /** Returns the numbers in a range such as {@code 0-3} or {@code 8}. */
    private static Stream<String> expandRange(String range) {
        String[] bounds = range.strip().split("-");
        int first = Integer.parseInt(bounds[0]);
        int last = Integer.parseInt(bounds[bounds.length - 1]);
        return IntStream.rangeClosed(first, last).mapToObj(Integer::toString);
    }
}
