import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How the engine jepsen calls the real Maelstrom, here a stub, and how it interprets the result. */
@Tag("real")
class JepsenEngineTest {

    @RegisterExtension
    static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();
    Path node;
    Shell shell;

    @BeforeEach
    void aNode() throws IOException {
        node = Shell.program(folder.resolve("node"), "cat");
        for (String program : List.of("gnuplot", "git", "dot")) {
            Shell.program(folder.resolve("calls").resolve(program), "");
        }
        shell = Shell.in(folder).with("MAELSTROM_HOME", folder.resolve("home"))
                .with("PATH", folder.resolve("calls") + ":" + Shell.path());
    }

    /** Maelstrom with this behaviour; {@code store 3} leaves results with 3 messages for each operation. */
    private void maelstrom(String behaviour) throws IOException {
        Shell.program(folder.resolve("home/maelstrom"), """
                store() {
                  mkdir -p store/echo/20260101
                  echo "{:net {:servers {:send-count 1, :msgs-per-op $1}}}" >store/echo/20260101/results.edn
                  ln -s 20260101 store/echo/latest
                }
                """ + behaviour);
    }

    private Shell.Result test(String... more) {
        return MaelstromCommand.run(shell, words(more));
    }

    private String[] words(String... more) {
        return Stream.concat(Stream.of("test", "--engine", "jepsen", "--once", "-w", "echo", "--bin", node.toString()),
                Stream.of(more)).toArray(String[]::new);
    }

    @Tag("slow")
    @Test
    void twoRunsAtOnceInOneFolderReadTheirOwnFigures() throws Exception {
        Path meet = folder.resolve("meet");
        maelstrom("""
                case "$*" in *'--rate 1'*) other=2 mine=1 ;; *) other=1 mine=2 ;; esac
                store $mine
                touch '%s'.$mine
                until [ -e '%s'.$other ]; do sleep 0.1; done
                """.formatted(meet, meet));
        Map<String, Future<Shell.Result>> runs = Background.begin(List.of("1", "2"),
                rate -> MaelstromCommand.alone(shell, words("--rate", rate, "--max-msgs-per-op", "2")));
        assertEquals(0, runs.get("1").get().status(), runs.get("1").get().out());
        assertEquals(1, runs.get("2").get().status(), runs.get("2").get().out());
    }

    @Test
    void flyIosCommandKeepsUpstreamsVerdictAndNamesTheMissedLimits() throws IOException {
        maelstrom("""
                mkdir -p store/broadcast/20260101
                echo '{:valid? true, :net {:servers {:send-count 1, :msgs-per-op 25}},
                  :workload {:stable-latencies {0.5 450, 1 500}}}' >store/broadcast/20260101/results.edn
                ln -s 20260101 store/broadcast/latest
                """);
        Shell.Result result = MaelstromCommand.run(shell, "test", "--engine", "jepsen", "--once", "--bin",
                node.toString(), "--latency=100", "--rate", "100", "--node-count", "25", "--time-limit", "20",
                "--workload", "broadcast");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.out().contains("3d: The median stable latency is 450 ms"), result::toString);
        assertTrue(result.out().contains("3e: There were 25 server messages"), result::toString);
    }

    /** Its command takes the Java of the PATH; Homebrew, for example, puts none there. */
    @Tag("slow")
    @Test
    void aReleaseIsStartedWithTheJavaThatWasFound() throws IOException {
        release("""
                void main(String... args) {
                    IO.println("headless " + System.getProperty("java.awt.headless") + ", " + args[0]);
                }
                """);
        Shell.Result result = test();
        assertEquals(0, result.status(), result.err());
        assertTrue(result.out().contains("headless true, test"), result.out());
    }

    @Tag("slow")
    @Test
    void aReleaseMayUseUnsafeWithoutAWarning() throws IOException {
        release("""
                void main() throws Exception {
                    var field = sun.misc.Unsafe.class.getDeclaredField("theUnsafe");
                    field.setAccessible(true);
                    var unsafe = (sun.misc.Unsafe) field.get(null);
                    IO.println("an int has " + unsafe.arrayIndexScale(int[].class) + " bytes");
                }
                """);
        Shell.Result result = test();
        assertTrue(result.out().contains("an int has 4 bytes"), result::toString);
        assertFalse((result.out() + result.err()).contains("Unsafe"), result::toString);
    }

    /** Its Java may be too old for the option, and so may that of the nodes, which inherit its environment. */
    @Test
    void aCommandThatChoosesItsOwnJavaGetsNoOptionAboutUnsafe() throws IOException {
        maelstrom("echo \"started with $* $JDK_JAVA_OPTIONS $JAVA_TOOL_OPTIONS $JAVA_OPTS\"");
        String out = test().out();
        assertTrue(out.contains("started with test"), out);
        assertFalse(out.contains("unsafe"), out);
    }

    /** A release of Maelstrom whose jar has this source. Its own command only fails. */
    private void release(String source) throws IOException {
        maelstrom("exit 255");
        Files.writeString(folder.resolve("Jar.java"), source);
        Path classes = folder.resolve("classes");
        String jdk = System.getProperty("java.home");
        assertEquals(0, shell.run("", jdk + "/bin/javac", "-d", classes, "Jar.java").status());
        Files.createDirectories(folder.resolve("home/lib"));
        assertEquals(0, shell.run("", jdk + "/bin/jar", "--create", "--file",
                "home/lib/maelstrom.jar", "--main-class", "Jar", "-C", classes, ".").status());
    }

    @Tag("slow")
    @Test
    void itIsTheDefaultOnlyWithTheProgramsThatItCalls() throws IOException {
        maelstrom("exit 0");
        Shell.program(node, "exit 1"); // nobody waits for its answer
        Path bin = Files.createDirectory(folder.resolve("bin"));
        for (String program : List.of("sh", "cat", "tar", "kill", "ps")) {
            Path real = Path.of("/bin", program);
            if (Files.exists(real)) {
                Files.createSymbolicLink(bin.resolve(program), real);
            }
        }
        Shell without = shell.with("PATH", bin);
        assertFalse(isDefault(without));
        Shell.Result version = MaelstromCommand.run(without, "version");
        assertTrue(version.out().matches("(?s).* gnuplot, git and dot[^\n]* gnuplot, git and graphviz.*"),
                version.out());
        Shell.program(bin.resolve("gnuplot"), "");
        Shell.program(bin.resolve("dot"), "");
        assertFalse(isDefault(without));
        Shell.program(bin.resolve("git"), "");
        assertTrue(isDefault(without));
    }

    private boolean isDefault(Shell where) {
        return MaelstromCommand.run(where, "test", "-w", "echo", "--bin", node.toString(), "--time-limit", "1").out()
                .contains("Engine: jepsen");
    }

    @Tag("slow")
    @Test
    void aSignalLeavesNothingBehind() throws Exception {
        Path pid = folder.resolve("pid");
        maelstrom("mkdir -p store/echo/1; echo $$ >'" + pid + ".new'; mv '" + pid + ".new' '" + pid + "'; "
                + "exec sleep 1000");
        Process command = MaelstromCommand.start(shell, words());
        Await.until("upstream Maelstrom runs", () -> Files.exists(pid));
        ProcessHandle child = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
        command.destroy();
        command.waitFor();
        child.onExit().join();
        assertFalse(child.isAlive());
        try (Stream<Path> left = Files.list(folder.resolve("store"))) {
            assertEquals(List.of(), left.filter(file -> file.getFileName().toString().startsWith(".jepsen-"))
                    .toList());
        }
    }
}
