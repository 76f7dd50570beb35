package bench.base.os;

import module java.base;

/**
 * Keeps threads and processes that take turns on one processor. Waking another processor for each turn takes longer
 * than the turn. This does nothing where Linux's taskset is missing.
 *
 * <p>On two cores, {@code maelstrom challenge 3d tests/benchmarks/nodes/all_levels.go --engine sim} takes 7.1 s (8.6 s
 * of CPU time), and 10.4 s (11.0 s) without pinning.
 */
public final class CpuAffinity {

    private static final Path THREAD = Path.of("/proc/thread-self");
    private static final Pattern ALLOWED = Pattern.compile("(?m)^Cpus_allowed_list:\\s*(.+)$");

    /** Where a thread's file {@code stat} names its processor, counted from the field behind the thread's name. */
    private static final int PROCESSOR_FIELD = 36;

    /** The thread that has taken each processor. It has given it back if it has ended. */
    private static final Map<String, Thread> OWNERS = new HashMap<>();

    private CpuAffinity() {}

    /**
     * Keeps this process, and all that it starts, on one processor.
     *
     * @param number that of this process among those that work together
     */
    public static void stay(int number) throws IOException, InterruptedException {
        List<String> processors = allowed();
        if (!processors.isEmpty()) {
            bindProcess(ProcessHandle.current(), processors.get(number % processors.size()));
        }
    }

    /** Keeps this process and the current platform thread on a processor that no other thread has taken, if any. */
    public static void shareWith(ProcessHandle process) throws IOException, InterruptedException {
        Optional<String> processor = take();
        if (processor.isPresent()) {
            bindProcess(process, processor.get());
        }
    }

    /** Keeps the current platform thread, and all that it starts, on a processor that no other thread has taken. */
    public static void pinThread() {
        try {
            take();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Prefers the processor that the thread is on: Linux has chosen it, and knows what other programs do. */
    private static synchronized Optional<String> take() throws IOException, InterruptedException {
        OWNERS.values().removeIf(owner -> !owner.isAlive());
        Optional<String> own =
                OWNERS.keySet().stream().filter(each -> OWNERS.get(each) == Thread.currentThread()).findFirst();
        List<String> allowed = allowed();
        if (own.isPresent() || allowed.size() < 2) {
            return own;
        }
        String current =
                Files.readString(THREAD.resolve("stat")).replaceFirst(".*\\) ", "").split(" ")[PROCESSOR_FIELD];
        Optional<String> free =
                Stream.concat(Stream.of(current), allowed.stream())
                        .filter(each -> !OWNERS.containsKey(each))
                        .findFirst();
        if (free.isPresent()) {
            OWNERS.put(free.get(), Thread.currentThread());
            taskset("--pid", free.get(), Files.readSymbolicLink(THREAD).getFileName().toString());
        }
        return free;
    }

    /** The processors that the current thread may run on; none if this is not Linux. */
    private static List<String> allowed() throws IOException {
        Path status = THREAD.resolve("status");
        Matcher allowed = ALLOWED.matcher(Files.exists(status) ? Files.readString(status) : "");
        return allowed.find() ? Stream.of(allowed.group(1).split(",")).flatMap(CpuAffinity::all).toList() : List.of();
    }

    /** The numbers in a range such as {@code 0-3}. */
    private static Stream<String> all(String range) {
        String[] ends = range.strip().split("-");
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .mapToObj(Integer::toString);
    }

    private static void bindProcess(ProcessHandle process, String processor) throws InterruptedException {
        taskset("--all-tasks", "--pid", processor, Long.toString(process.pid()));
    }

    private static void taskset(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("taskset", "--cpu-list"));
        command.addAll(List.of(arguments));
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            // There is no taskset. The work takes longer, and comes out the same.
        }
    }
}
