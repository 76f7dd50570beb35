import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs get from the library that gives them virtual time. The programs themselves say what is wrong. */
@Tag("slow")
@Tag("real")
class ShimBuildTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @BeforeAll
    static void needsCompiler() {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "programs are simulated on Linux only");
        Shell.assumeThereIs("cc");
    }

    private void compile(Object... options) {
        Shell.Result result =
                Shell.in(folder).run("", Stream.concat(Stream.of("cc", "-w"), Stream.of(options)).toArray());
        assertEquals(0, result.status(), result::err);
    }

    private Shell.Result echo(String bin, String... more) {
        return MaelstromCommand.run(
                folder,
                Stream.concat(
                                Stream.of("test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--bin", bin),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"time", "threads", "timers", "itself", "exec"})
    void clocksThreadsTimersAndFilesAreTheSimulators(String program) {
        Path source = Shell.home().resolve("tests/programs/" + program + ".c");
        compile("-shared", "-fPIC", "-DLIBRARY", "-o", "libearly.so", source.resolveSibling("itself.c"));
        compile("-o", program, source, "-L.", "-learly", "-Wl,-rpath," + folder, "-lpthread", "-lrt");
        Shell.Result result = echo("./" + program, "--engine", "sim");
        assertTrue(result.out().contains("Invalid: never-succeeded"), result::out); // it answers nothing but init
    }

    @Test
    void aSignalEndsEachBlockingCallAsOnLinux() throws IOException {
        compile("-o", "signals", Shell.home().resolve("tests/programs/signals.c"), "-lpthread", "-lrt");
        Shell.Result real = Shell.in(folder).run("", "./signals");
        assertEquals(0, real.status(), real::err);
        assertTrue(real.err().contains("sem_wait(&semaphore), plain: -1, Interrupted system call"), real::err);
        Shell.Result result = echo("./signals", "--engine", "sim", "--once", "--seed", "1");
        assertTrue(result.out().contains("Invalid: never-succeeded"), () -> result.out() + result.err());
        String log = Files.readString(folder.resolve("store/latest/node-logs/n0.log"));
        assertIterableEquals(real.err().lines().toList(), log.replaceAll("(?m)^[\\d.]+ s +", "").lines().toList());
    }

    private void assertValidInVirtualTime(String python) throws IOException {
        Python.assumeInstalled();
        Files.writeString(folder.resolve("node.py"), python);
        Shell.Result result = echo("python3 node.py", "--engine", "sim", "--once", "--seed", "1");
        assertEquals(0, result.status(), () -> result.out() + result.err());
    }

    @Test
    void pythonHandlesASignalWhileItWaitsForALock() throws IOException {
        assertValidInVirtualTime(
                """
                import signal, threading
                rung = threading.Event()
                signal.signal(signal.SIGALRM, lambda *_: rung.set())
                signal.alarm(1)
                rung.wait()
                """
                        + Python.ECHO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"os.environ", "{}"})
    void aLauncherMayReplaceItselfByTheNode(String environment) throws IOException {
        assertValidInVirtualTime(
                """
                import os, sys
                if len(sys.argv) == 1:
                    os.execve(sys.executable, [sys.executable, __file__, "launched"], %s)
                """
                                .formatted(environment)
                        + Python.ECHO);
    }

    @Test
    void aNodeMayReplaceItselfAfterEachMessage() throws IOException {
        assertValidInVirtualTime(
                """
                import os, sys, time
                assert len(sys.argv) == 1 or time.monotonic_ns() > int(sys.argv[1])
                """
                        + Python.ECHO
                        + """
                            os.execl(sys.executable, sys.executable, __file__, str(time.monotonic_ns()))
                        """);
    }

    /** Some libraries take libc's own function for that, which is not the one that the program would call. */
    @Test
    void aThreadInRealTimeIsNoticedBeforeAnybodyWaitsForIt() throws IOException {
        Path node =
                Files.writeString(
                        folder.resolve("node.c"),
"""
#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
static int ends[2];
static void *prepare(void *unused) { usleep(100000); write(ends[1], "!", 1); return unused; }
int main(void) {
    char line[10000], byte;
    int (*create)() = dlsym(dlopen("libc.so.6", RTLD_LAZY), "pthread_create");
    pipe(ends);
    while (fgets(line, sizeof line, stdin)) {
        int id = 1, isInit = strstr(line, "\\"init\\"") != 0;
        char text[10000] = "\\"\\"", from[10] = "c0";
        pthread_t thread;
        if (!isInit) create(&thread, 0, prepare, 0), read(ends[0], &byte, 1);
        sscanf(strstr(line, "\\"src\\":\\"") + 7, "%9[^\\"]", from);
        sscanf(strstr(line, "\\"msg_id\\":") + 9, "%d", &id);
        if (!isInit) sscanf(strstr(line, "\\"echo\\":") + 7, "%9999[^,}]", text);
        printf("{\\"src\\":\\"n0\\",\\"dest\\":\\"%s\\",\\"body\\":{\\"type\\":\\"%s_ok\\","
                "\\"in_reply_to\\":%d,\\"echo\\":%s}}\\n", from, isInit ? "init" : "echo", id, text);
        fflush(stdout);
    }
}
""");
        compile("-o", "node", node, "-lpthread", "-ldl");
        Shell.Result result = echo("./node");
        assertEquals(0, result.status(), () -> result.out() + result.err());
        assertTrue(result.out().contains("has threads"), result::out);
    }
}
