package bench.node.preload;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.program.ElfFile;
import bench.program.NotSimulatableException;

/**
 * Checks that a build of the shim, the library that provides virtual time, works on this machine.
 *
 * <p>The test preloads the shim into a program of the system, with a variable that makes the shim print one line and
 * exit. That line is "no seccomp" if the shim cannot intercept system calls. Otherwise it is "fixed addresses" or
 * "random addresses", depending on whether address randomization can be turned off. Any other output means that the
 * shim did not load.
 */
record ShimSelfTest(Context context) {

    /** Programs that every Linux has. The test uses the first that is linked dynamically, and so loads libraries. */
    private static final List<Path> SYSTEM_PROGRAMS = List.of(Path.of("/bin/sh"), Path.of("/usr/bin/env"));

    private static final String RANDOM_ADDRESSES_WARNING =
            "maelstrom: address randomization cannot be turned off here (Docker "
                    + "forbids it by default), so a seed may not repeat the run of a program that depends on "
                    + "addresses. lib/docs/install.md says more.";

    private static final String NO_SECCOMP_ERROR =
            "cannot run in virtual time, because seccomp filters do not work on this "
                    + "system (emulators lack them, as in an amd64 container on Apple silicon)";

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /**
     * Runs the test, and warns once if addresses stay random. Does nothing if no system program loads libraries.
     *
     * @param origin where the library comes from, for an error message, in which it follows the words "the library"
     * @throws NotSimulatableException with the reason if the test fails
     */
    void check(Path library, String origin) throws IOException {
        for (Path program : SYSTEM_PROGRAMS) {
            if (Files.exists(program) && !ElfFile.isStatic(program)) {
                checkIn(program, library, origin);
                return;
            }
        }
    }

    private void checkIn(Path program, Path library, String origin) throws IOException {
        String output = runWithShim(program, library);
        if (output.endsWith("no seccomp")) {
            throw new NotSimulatableException(NO_SECCOMP_ERROR);
        }

        boolean hasRandomAddresses = output.endsWith("random addresses");
        boolean hasLoaded = hasRandomAddresses || output.endsWith("fixed addresses");
        if (!hasLoaded) {
            String error = output.lines().findFirst().orElse("it crashes");
            String message = "cannot run in virtual time, because %s does not start with the library %s: %s";
            throw new NotSimulatableException(message.formatted(program, origin, error));
        }
        if (hasRandomAddresses) {
            warnOnce();
        }
    }

    private void warnOnce() {
        boolean isWorkerProcess = context.environment().containsKey("MAELSTROM_WORKER");
        if (isWorkerProcess) {
            return; // the bench that has started this worker prints the warning
        }
        boolean hadWarned = HAS_WARNED.getAndSet(true);
        if (!hadWarned) {
            context.activities().note(RANDOM_ADDRESSES_WARNING);
        }
    }

    /** Returns what the shim or the dynamic loader prints, on stdout and stderr. */
    private String runWithShim(Path program, Path library) throws IOException {
        ProcessBuilder builder = context.process(List.of(program.toString(), "--version")).redirectErrorStream(true);
        builder.environment().putAll(Map.of("LD_PRELOAD", library.toString(), "VIRTUAL_TIME_SELF_TEST", "1"));
        return Children.capture(builder).out().strip();
    }
}
