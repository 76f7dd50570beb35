package bench.base.os;

import module java.base;

/**
 * Reads the environment of another process from Linux's {@code /proc}.
 *
 * <p>While a process replaces its program with {@code exec}, the file {@code environ} is empty, or ends early. A search
 * for a variable would then miss that process. So such a reading is compared with the file {@code stat}, which says how
 * long the environment is, and is repeated until they agree.
 */
final class ProcessEnvironment {

    // The numbers of fields in /proc/PID/stat; see proc_pid_stat(5).
    private static final int MEMORY_SIZE_FIELD = 23; // vsize
    private static final int CODE_START_FIELD = 26; // startcode, which exec sets after the environment
    private static final int ENVIRONMENT_START_FIELD = 50; // env_start
    private static final int ENVIRONMENT_END_FIELD = 51; // env_end

    private static final Duration PAUSE = Duration.ofMillis(1);

    /** An exec takes a millisecond, but on a busy machine, the process may have to wait for a processor. */
    private static final int MAX_ATTEMPTS = 5_000;

    /** Kernels that only imitate Linux, such as gVisor, leave these fields at 0, so nothing can be compared there. */
    private static final boolean HAS_MEMORY_LAYOUT = hasMemoryLayout();

    private ProcessEnvironment() {}

    /**
     * Returns the variables of a process, each as {@code NAME=value} and a NUL character. Empty if the process has
     * ended, or belongs to somebody else, or if this is not Linux.
     */
    static String of(ProcessHandle process) {
        Path folder = Path.of("/proc/" + process.pid());
        try {
            String variables = readVariables(folder);
            for (int attempt = 1; attempt < MAX_ATTEMPTS && !isComplete(variables, folder); attempt++) {
                LockSupport.parkNanos(PAUSE.toNanos());
                variables = readVariables(folder);
            }
            return variables;
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean isComplete(String variables, Path folder) throws IOException {
        if (variables.endsWith("\0") || !HAS_MEMORY_LAYOUT) {
            return true;
        }
        ProcessStat stat = ProcessStat.read(folder);
        if (stat.field(MEMORY_SIZE_FIELD) == 0) {
            return true; // a zombie, or a thread of the kernel
        }
        boolean isInExec = stat.field(CODE_START_FIELD) == 0;
        long length = stat.field(ENVIRONMENT_END_FIELD) - stat.field(ENVIRONMENT_START_FIELD);
        return !isInExec && variables.length() == length;
    }

    private static boolean hasMemoryLayout() {
        try {
            return ProcessStat.read(Path.of("/proc/self")).field(ENVIRONMENT_END_FIELD) != 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static String readVariables(Path folder) throws IOException {
        return Files.readString(folder.resolve("environ"), StandardCharsets.ISO_8859_1);
    }
}
