package bench.base.os;

import module java.base;

/** Reads from Linux's {@code /proc} where the current thread runs, and where it may run. */
final class CurrentThreadInfo {

    /** A link to the current thread's folder in {@code /proc}, whose name is the thread's id. */
    private static final Path THREAD_FOLDER = Path.of("/proc/thread-self");

    /** Finds a line such as {@code Cpus_allowed_list: 0-3,8} in a thread's file {@code status}. */
    private static final Pattern ALLOWED_LINE = Pattern.compile("(?m)^Cpus_allowed_list:\\s*(?<ranges>.+)$");

    /** The index of "processor" among the fields after the name in a thread's file {@code stat}; see proc(5). */
    private static final int PROCESSOR_FIELD = 36;

    private CurrentThreadInfo() {}

    /** Returns the id that Linux has for this thread, which differs from Java's. */
    static String id() throws IOException {
        return Files.readSymbolicLink(THREAD_FOLDER).getFileName().toString();
    }

    /** Returns the number of the processor on which this thread has last run. */
    static String currentProcessor() throws IOException {
        String afterName = Files.readString(THREAD_FOLDER.resolve("stat")).replaceFirst(".*\\) ", "");
        return afterName.split(" ")[PROCESSOR_FIELD];
    }

    /** Returns the processors on which the current thread may run. Empty if this is not Linux. */
    static List<String> allowedProcessors() throws IOException {
        Path status = THREAD_FOLDER.resolve("status");
        if (!Files.exists(status)) {
            return List.of();
        }
        Matcher line = ALLOWED_LINE.matcher(Files.readString(status));
        if (!line.find()) {
            return List.of();
        }
        return Stream.of(line.group("ranges").split(",")).flatMap(CurrentThreadInfo::expandRange).toList();
    }

    /** Returns the numbers in a range such as {@code 0-3} or {@code 8}. */
    private static Stream<String> expandRange(String range) {
        String[] bounds = range.strip().split("-");
        int first = Integer.parseInt(bounds[0]);
        int last = Integer.parseInt(bounds[bounds.length - 1]);
        return IntStream.rangeClosed(first, last).mapToObj(Integer::toString);
    }
}
