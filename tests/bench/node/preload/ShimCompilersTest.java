import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The preloaded library works with any compiler, and where it cannot do all of its job, the bench says why. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "programs are simulated on Linux only")
@Tag("slow")
@Tag("real")
class ShimCompilersTest {

    private static final List<String> COMPILERS =
            List.of("cc", "gcc", "clang", "x86_64-linux-gnu-gcc", "aarch64-linux-gnu-gcc");

    private static final List<String> SIMULATION =
            List.of(
                    "test",
                    "--once",
                    "-w",
                    "echo",
                    "--bin",
                    "python3 node.py",
                    "--engine",
                    "sim",
                    "--node-count",
                    "1",
                    "--time-limit",
                    "1");

    /** Runs a command as Docker's default filter does: without the right to turn off address randomization. */
    private static final String CONTAINER =
            """
            #include <errno.h>
            #include <linux/filter.h>
            #include <linux/seccomp.h>
            #include <stddef.h>
            #include <sys/personality.h>
            #include <sys/prctl.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            int main(int count, char **arguments) {
                struct sock_filter filter[] = {
                    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
                    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_personality, 0, 3),
                    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
                    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ADDR_NO_RANDOMIZE, 0, 1),
                    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
                    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
                struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
                prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
                return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) || execv(arguments[1], arguments + 1);
            }
            """;

    @TempDir private Path folder;

    @BeforeEach
    void writeNode() throws IOException {
        Python.assumeInstalled();
        Shell.assumeThereIs("cc");
        Files.writeString(folder.resolve("node.py"), Python.ECHO);
    }

    /** Hides each compiler behind a script, in which the real ones are on the PATH. */
    private void replaceCompilers(String script) throws IOException {
        for (String name : COMPILERS) {
            replaceCompiler(name, script);
        }
    }

    private void replaceCompiler(String name, String script) throws IOException {
        Shell.program(folder.resolve("bin").resolve(name), "PATH=${PATH#*:}\n" + script);
    }

    private void cc(String source, String... options) {
        Shell.Result result =
                Shell.in(folder)
                        .run(source, Stream.concat(Stream.of("cc", "-x", "c", "-"), Stream.of(options)).toArray());
        assertEquals(0, result.status(), result::err);
    }

    /** Has this test's compilers, and a cache folder of its own. */
    private Shell shell() {
        return Shell.in(folder)
                .with("PATH", folder.resolve("bin") + ":" + Shell.path())
                .with("XDG_CACHE_HOME", folder.resolve("cache"));
    }

    private Shell.Result simulate() {
        return MaelstromCommand.run(shell(), SIMULATION.toArray(String[]::new));
    }

    private static void assertValid(Shell.Result result) {
        assertEquals(0, result.status(), () -> result.out() + result.err());
    }

    @ParameterizedTest
    @CsvSource({"clang, -Os", "clang, -O0", "gcc, -O0"})
    void anyCompilerAndOptimizationWillDo(String compiler, String level) throws IOException {
        Shell.assumeThereIs(compiler);
        replaceCompilers("exec " + compiler + " \"$@\" " + level);
        assertValid(simulate());
    }

    /** Nix's libdl.so is a real library, and it needs a newer libc than the system's programs have. */
    @Test
    void theLibraryDoesNotDependOnLibrariesThatItDoesNotUse() throws IOException {
        cc("int unused;", "-shared", "-o", "libdl.so", "-Wl,-soname,libforeign.so");
        replaceCompilers("exec cc -Wl,--no-as-needed -L'" + folder + "' \"$@\" -O0");
        assertValid(simulate());
    }

    @Test
    void aLibraryThatDoesNotLoadIsExplainedAndAnotherCompilerIsTried() throws IOException {
        cc("int unused;", "-shared", "-o", "libforeign.so");
        replaceCompilers("echo 'int x;' | cc -x c - -shared -o \"$2\" -Wl,--no-as-needed -L'" + folder + "' -lforeign");
        Shell.Result refused = simulate();
        assertEquals(254, refused.status(), refused::out);
        assertTrue(refused.err().contains("the library that " + folder.resolve("bin/cc") + " has built"), refused::err);
        assertTrue(refused.err().contains("libforeign.so"), refused::err);
        replaceCompiler("clang", "exec cc \"$@\" -O0");
        assertValid(simulate());
    }

    /** An emulator may refuse the filter, or accept it and never apply it. */
    @ParameterizedTest
    @ValueSource(ints = {-1, 0})
    void aSystemWithoutSeccompIsNamedAsTheReason(int prctlResult) throws IOException {
        cc("int __wrap_prctl(void) { return " + prctlResult + "; }", "-c", "-fPIC", "-o", "prctl.o");
        replaceCompilers("exec cc \"$@\" -O0 -Wl,--wrap=prctl '" + folder.resolve("prctl.o") + "'");
        Shell.Result refused = simulate();
        assertEquals(254, refused.status(), refused::out);
        assertTrue(refused.err().contains("seccomp filters"), refused::err);
    }

    @Test
    void addressesThatStayRandomAreReportedOnce() throws IOException {
        cc(CONTAINER, "-o", "container");
        replaceCompilers("exec cc \"$@\" -O0");
        MaelstromCommand.install(folder.resolve("maelstrom"));
        Shell.Result result =
                shell().run("", Stream.concat(Stream.of("./container", "./maelstrom"), SIMULATION.stream()).toArray());
        assertValid(result);
        assertEquals(
                1, result.err().lines().filter(line -> line.contains("address randomization")).count(), result::err);
    }
}
