import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.EngineKind;
import bench.engine.Host;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.BinParser;
import bench.program.discover.WatchedFiles;
import bench.program.java.Build;
import bench.run.TestOptions;
import bench.testkit.Cluster;
import bench.testkit.Invariant;
import bench.verify.TestListener;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.workload.Workloads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Java programs run in the bench's JVM, and how the others go on as processes. */
@Tag("real")
class JvmProbeTest {

    private static final String JAVA = Build.Jdk.current().java().toString();
    private static final String PROCESSES = CodeText.of(Code.PROCESSES);

    /** It is never connected. */
    private static final String SOCKET = "new java.net.Socket().close();";

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    /** Builds an echo node that executes a statement for each message, as a script, as classes, and as jars. */
    private void build(String statement) throws IOException {
        Path source =
                Files.writeString(
                        folder.resolve("Echo.java"),
                        """
                        public class Echo {
                            static int count;
                            public static void main(String[] args) throws Exception {
                                var pool = java.util.concurrent.Executors.newSingleThreadExecutor();
                                while (IO.readln() instanceof String line) {
                                    count++;
                                    %s
                                    pool.execute(() -> IO.println(line.replace("src", "@").replace("dest", "src")
                                            .replace("@", "dest").replace("msg_id", "in_reply_to")
                                            .replaceFirst("(type.:.[a-z]+)", "$1_ok")
                                            .replaceAll(",.node_id.:.n[0-9]+.|,.node_ids.:[^]]*]", "")));
                                }
                            }
                        }
                        """
                                .formatted(statement));
        Scripts.compile(List.of(source), Files.createDirectories(folder.resolve("classes")));
        jar("app/lib/echo.jar", "", "Echo.class");
        jar("thin.jar", "Class-Path: app/lib/echo.jar missing.jar\n");
    }

    private void jar(String name, String attributes, String... classes) throws IOException {
        jar(name, "Echo", attributes, List.of(classes));
    }

    private void jar(String name, String main, String attributes, List<String> classes) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        byte[] manifest =
                ("Manifest-Version: 1.0\nMain-Class: " + main + "\n" + attributes).getBytes(StandardCharsets.UTF_8);
        try (var jar =
                new JarOutputStream(
                        Files.newOutputStream(folder.resolve(name)),
                        new Manifest(new ByteArrayInputStream(manifest)))) {
            for (String file : classes) {
                jar.putNextEntry(new JarEntry(file));
                Files.copy(folder.resolve("classes").resolve(file), jar);
            }
        }
    }

    private Shell shell() {
        return Shell.in(folder)
                .withParityCheck()
                .with(
                        "PATH",
                        String.join(
                                File.pathSeparator,
                                folder.resolve("path").toString(),
                                Path.of(JAVA).getParent().toString(),
                                Shell.path()));
    }

    /** What a test prints, without its line breaks. */
    private String test(int status, String bin, String options) {
        Shell.Result run =
                MaelstromCommand.run(
                        shell(),
                        Stream.concat(
                                        Stream.of("test", "--bin", bin.replace("JAVA", JAVA)),
                                        Stream.of(
                                                ("-w echo --node-count 1 --time-limit 2 --engine sim " + options)
                                                        .split(" ")))
                                .toArray(String[]::new));
        assertEquals(status, run.status(), run.out() + run.err());
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private static void assertOnce(String printed, String... parts) {
        Stream.of(parts).forEach(part -> assertEquals(2, printed.split(Pattern.quote(part), -1).length, printed));
        assertFalse(printed.contains("The test was aborted"), printed);
    }

    private void assertInOneJvm(String bin) {
        String printed = test(0, bin, "--once");
        assertOnce(printed, "Engine: sim (in this JVM", "a missing volatile");
        assertFalse(printed.contains("Note"), printed);
    }

    @Tag("slow")
    @Test
    void eachFormOfProgramRunsInOneJvmDespiteCodeThatItNeverExecutes() throws IOException {
        build("if (count < 0) " + SOCKET);
        Stream.of(
                        "Echo.java",
                        "app/lib/echo.jar",
                        "JAVA -jar thin.jar",
                        "JAVA -cp classes Echo",
                        "JAVA --class-path 'app/lib/*' Echo")
                .forEach(this::assertInOneJvm);
    }

    @Test
    void aTestKeepsItsHostAndTheNextTestOfTheSameBuildReusesTheTrial() throws IOException {
        build("");
        TestService service = new TestService(Contexts.in(folder));
        TestSpec spec = TestSpec.of("thin.jar", TestOptions.minimal("echo", 1).validated());
        Request request = service.prepare(spec).request();
        Host host = request.host();
        assertTrue(host.isInProcess());
        assertSame(host.runtime(), service.prepare(spec).request().host().runtime());

        build("if (count > 3) System.exit(1);");
        assertNotSame(host.runtime(), service.prepare(spec).request().host().runtime());
        assertSame(host, request.withSeed(2).host());
    }

    @Tag("slow")
    @Test
    void theTrialFitsEveryWorkload() throws IOException {
        build("");
        TestService service = new TestService(Contexts.in(folder));
        for (String workload : Workloads.names()) {
            TestOptions test = TestOptions.minimal(workload, 1).validated();
            assertTrue(service.prepare(TestSpec.of("thin.jar", test)).request().host().isInProcess());
        }
    }

    @Test
    void variablesPropertiesAndArgumentsReachTheProgram() throws IOException {
        build("if (!\"123\".equals(System.getenv(\"A\") + System.getProperty(\"b\") + args[0])) System.exit(1);");
        assertInOneJvm("A=1 JAVA -Db=2 -jar thin.jar 3");
    }

    @Test
    void aStartScriptOfGradleIsRead() throws IOException {
        build("if (!Boolean.getBoolean(\"given\")) System.exit(1);");
        jar("build/install/echo/lib/echo.jar", "", "Echo.class");
        Shell.program(
                Files.createDirectories(folder.resolve("build/install/echo/bin")).resolve("echo"),
                """
                #   echo start up script for POSIX generated by Gradle.
                APP_HOME=$(cd "$(dirname "$0")/.." && pwd)
                CLASSPATH=$APP_HOME/lib/echo.jar
                DEFAULT_JVM_OPTS='"-Dgiven=true"'
                set -- -classpath "$CLASSPATH" Echo "$@"
                eval "set -- $(
                        echo "$DEFAULT_JVM_OPTS $JAVA_OPTS"
                    )" '"$@"'
                exec java "$@"
                """);
        assertInOneJvm("build/install/echo/bin/echo");
    }

    @Test
    void aShellScriptThatOnlyStartsJavaGetsOneJvmFromVersion3() throws IOException {
        build("if (!(System.getProperty(\"user.dir\") + System.getenv(\"A\") + args[0]).endsWith(\"lib12\")) return;");
        Shell.program(folder.resolve("run.sh"), "cd \"$(dirname \"$0\")/app/lib\"; A=1 java -jar echo.jar 2");
        assertInOneJvm("./run.sh");
    }

    /** Puts a launcher first on the PATH, which claims this version, and executes a command before Java. */
    private void installJava(int version, String command) throws IOException {
        Shell.program(
                Files.createDirectories(folder.resolve("path")).resolve("java"),
                """
                [ "$1" != -version ] || exec echo 'openjdk version "%d.0.1"' >&2
                %s
                '%s' "$@"
                """
                        .formatted(version, command, JAVA));
    }

    @Test
    void theParityCheckRunsTheScriptAndKillsIt() throws IOException {
        build("");
        installJava(Runtime.version().feature(), "touch started; trap 'touch ended' EXIT TERM");
        Shell.program(folder.resolve("run.sh"), "cd \"$(dirname \"$0\")\"; java -jar thin.jar");
        assertInOneJvm("./run.sh");
        assertTrue(Files.exists(folder.resolve("started")));
        assertFalse(Files.exists(folder.resolve("ended")));
    }

    @Test
    void aScriptWithTooOldAJavaGetsAWarning() throws IOException {
        build("");
        installJava(17, "exit 1");
        Shell.program(folder.resolve("run.sh"), "exec java -jar \"$(dirname \"$0\")/thin.jar\"");
        String printed = test(0, "./run.sh", "--once");
        assertOnce(printed, "Engine: sim (in this JVM", "Warning: upstream Maelstrom could not start");
        assertTrue(printed.contains("which is Java 17"), printed);
        assertFalse(printed.contains(CodeText.of(Code.NO_PARITY)), printed);
    }

    @Tag("slow")
    @Test
    void aScriptWhoseJavaRejectsAnOptionFails() throws IOException {
        Shell.assumeThereIs("cc");
        build("");
        Shell.program(folder.resolve("run.sh"), "cd \"$(dirname \"$0\")\"; java -XX:+UseNoSuchGC -jar thin.jar");
        assertTrue(test(255, "./run.sh", "--once").contains(PROCESSES));
    }

    @Tag("slow")
    @Test
    void aScriptThatCleansUpRunsForEachNode() throws IOException {
        Shell.assumeThereIs("cc");
        build("new java.io.FileReader(args[0]).close();");
        Shell.program(
                folder.resolve("run.sh"),
                """
                cd "$(dirname "$0")"
                touch settings
                trap 'rm settings' EXIT
                java -jar thin.jar "$PWD/settings"
                """);
        assertOnce(test(0, "./run.sh", "--once"), PROCESSES, "run.sh:3 (touch settings)");
    }

    @Tag("slow")
    @Test
    void aFallbackIsToldBeforeTheFirstRunAndAgainWithThePass() throws IOException {
        Shell.assumeThereIs("cc");
        build("");
        Shell.program(folder.resolve("run.sh"), "cd \"$(dirname \"$0\")\"; touch built; java -jar thin.jar");
        String printed = MaelstromCommand.run(shell(), "challenge", "1", "./run.sh", "--once", "--engine", "sim").out();
        assertTrue(printed.matches("(?s).*touch built.*Quiet run.*Valid.*touch built.*"), printed);
    }

    @Tag("slow")
    @Test
    void aScriptReadsTheDateOfItsNode() throws IOException {
        Shell.assumeThereIs("cc");
        Shell.assumeThereIs("bash");
        build("if (Math.abs(System.currentTimeMillis() / 1000 - Long.parseLong(args[0])) > 3600) System.exit(1);");
        Files.writeString(folder.resolve("run.sh"), "java -jar thin.jar $(printf '%(%s)T' -1)");
        assertOnce(test(0, "bash run.sh", "--once"), PROCESSES, "depends on the time");
    }

    @Tag("slow")
    @Test
    void aSlowScriptIsNamedAndItsNodeIsNotBlamed() throws IOException {
        Shell.assumeThereIs("cc");
        Shell.program(folder.resolve("run.sh"), "touch built; while :; do :; done; java -jar thin.jar");
        String printed =
                MaelstromCommand.runImpatiently(
                                Shell.in(folder), "test", "-w", "echo", "--bin", "./run.sh", "--engine", "sim")
                        .err()
                        .replaceAll("\\s+", " ");
        assertTrue(
                printed.contains("the start script run.sh is still computing") && !printed.contains("does it loop"),
                printed);
    }

    @Test
    void headlessModeNeedsNoProcesses() throws IOException {
        build("");
        assertOnce(test(0, "JAVA -Djava.awt.headless=true -jar thin.jar", "--once"), "Engine: sim (in this JVM");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"thin.jar, app/lib/echo.jar", "JAVA -cp classes Echo, classes/Echo.class"})
    void aNewBuildIsNoticed(String command, String watched) throws Exception {
        var context = Contexts.in(folder);
        TestService service = new TestService(context);
        TestSpec spec =
                TestSpec.of(
                                command.replace("JAVA", JAVA),
                                TestOptions.builder("echo").nodeCount(1).timeLimitSeconds(2).seed(1).build())
                        .withEngine(EngineKind.SIM)
                        .with(TestSpec.Policy.ONCE);
        build("");
        assertTrue(service.run(spec, TestListener.NONE).isValid());
        build("if (count > 3) System.exit(1);");
        assertFalse(service.run(spec, TestListener.NONE).isValid());
        assertTrue(
                WatchedFiles.of(BinParser.parse(spec.bin(), context), context).stream()
                        .anyMatch(file -> file.endsWith(watched)));
    }

    @Test
    void theInvariantsOfAClusterReadItsFields() throws IOException {
        build("");
        Set<Integer> counts = new HashSet<>();
        Invariant reader =
                Invariant.always(
                        "counts",
                        step -> {
                            counts.add(step.node().get("count").asInt());
                            return true;
                        });
        Cluster.of(folder.resolve("thin.jar").toString()).nodes(2).invariants(reader).start().close();
        assertEquals(Set.of(1), counts);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    JAVA --add-modules java.sql -jar thin.jar | --once   | the options --add-modules java.sql
                    JAVA --add-modules java.sql -jar thin.jar | --debug  | the options --add-modules java.sql
                    other/bin/java -jar thin.jar              | --once   | JDK in
                    ./run.sh                                  | --once   | let the script only start java
                    thin.jar socket                           | --once   | Socket at Echo.java:7
                    """)
    void aProgramThatNeedsProcessesIsToldWhy(String bin, String options, String reason) throws IOException {
        Shell.assumeThereIs("cc");
        build("if (args.length > 0) " + SOCKET);
        Shell.program(folder.resolve("run.sh"), "exec '%s' -jar '%s'".formatted(JAVA, folder.resolve("thin.jar")));
        Shell.program(
                Files.createDirectories(folder.resolve("other/bin")).resolve("java"),
                "exec '%s' \"$@\"".formatted(JAVA));
        assertOnce(test(0, bin, options), PROCESSES, reason);
    }

    /** Clojure's compiler, too, declares local variables that no instruction uses. */
    @Tag("slow")
    @Test
    void aClassThatIsInvalidAfterRewritingIsNamed() throws IOException {
        Shell.assumeThereIs("cc");
        build("class Odd { static void run() { int unused = 0x7172; System.nanoTime(); } } Odd.run();");
        Path odd = folder.resolve("classes/Echo$1Odd.class");
        String pushAndStore = "qr;"; // the constant, and istore_0
        String pushAndPop = "qrW";
        String bytes = Files.readString(odd, StandardCharsets.ISO_8859_1);
        Files.writeString(odd, bytes.replace(pushAndStore, pushAndPop), StandardCharsets.ISO_8859_1);
        assertOnce(
                test(0, "JAVA -cp classes Echo", "--once"),
                PROCESSES,
                "needs the class Echo$1Odd, which the simulator cannot rewrite");
    }

    @Tag("slow")
    @Test
    void clojureGetsNoAdviceToRunInProcess() throws IOException {
        Shell.assumeThereIs("cc");
        build("");
        Scripts.compile(
                "main",
                """
                package clojure;
                public class main {
                    public static void main(String[] args) throws Exception {
                        Class.forName("Echo").getMethod("main", String[].class).invoke(null, (Object) args);
                    }
                }
                """,
                folder.resolve("classes"));
        Shell.program(
                folder.resolve("run.sh"),
                "touch '%s/started'; exec java -cp '%<s/classes' clojure.main".formatted(folder));
        String printed = test(0, "./run.sh", "--once");
        assertOnce(printed, PROCESSES, "Clojure's launcher");
        assertFalse(printed.contains("in-process"), printed);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"--once, 1", "--other-runs 2 --search-seed 1, 2", "--seeds 1..2, 1"})
    void aRunThatGetsFurtherThanTheTrialIsMadeAgainOnProcesses(String options, int notes) throws IOException {
        Shell.assumeThereIs("cc");
        build("if (count == 30) " + SOCKET);
        String printed = test(0, "thin.jar", "--rate 50 " + options);
        assertEquals(notes + 1, printed.split("Socket at Echo.java:7", -1).length, printed);
        assertFalse(printed.contains(PROCESSES) || printed.contains("The test was aborted"), printed);
    }

    @Tag("slow")
    @Test
    void aSearchDoesNotCountSuchARunAsValid() throws IOException {
        Shell.assumeThereIs("cc");
        build("if (count == 30) " + SOCKET);
        assertOnce(
                test(0, "thin.jar", "--other-runs 1 --search-seed 1"),
                "Search --search-seed",
                " 0 randomized runs",
                CodeText.of(Finding.of(Code.RUNS_GIVEN_UP).with("runs", "1 randomized run")));
    }

    @Tag("slow")
    @Test
    void aMonitorThatOnlyTheJdkAsksForStillExcludes() throws IOException {
        Shell.assumeThereIs("cc");
        build(
                "var text = new StringBuffer(); synchronized (text) { "
                        + "pool.execute(() -> { if (String.valueOf(text).isEmpty()) System.exit(1); }); "
                        + "Thread.sleep(1); text.append(1); }");
        assertOnce(test(0, "thin.jar", "--once"), PROCESSES, "monitor inside java.lang.StringBuffer");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pool.execute(() -> { }); count /= 0;                             | ArithmeticException   | 1,2
                    pool.submit(() -> { throw new IllegalStateException(); });       | IllegalStateException | 1
                    pool.submit(() -> { throw new NoSuchMethodError("A.b()"); });    | NoSuchMethodError     | 1,2
                    try { count /= 0; } catch (Exception e) { e.printStackTrace(); } | ArithmeticException   | 1,2
                    """)
    void anExceptionInInitLeadsWithItsLine(String statement, String type, String steps) throws IOException {
        build(statement + " if (count > 0) continue;");
        String printed = test(255, "thin.jar", "--seed 1");
        assertTrue(
                printed.contains(" init: java.lang." + type)
                        && printed.contains("points to Echo.java:7")
                        && printed.contains("> " + steps + " 7 |"),
                printed);
        assertFalse(printed.contains("flushed"), printed);
    }

    /** Log4j looks up the name of the machine, which the empty hosts file answers. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"2.23.1", "2.26.1"})
    void log4jRunsInOneJvm(String version) throws IOException, InterruptedException {
        build("");
        List<Path> jars =
                new TestProject(Shell.home())
                        .libraries("echo.java", "--deps=org.apache.logging.log4j:log4j-core:" + version);
        String classpath =
                Stream.concat(Stream.of(folder), jars.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        Path source = folder.resolve("Echo.java");
        Files.writeString(
                source,
                Files.readString(source)
                        .replace("count++;", "org.apache.logging.log4j.LogManager.getLogger().info(line);"));
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, "-proc:none", "-cp", classpath, source.toString()));
        Shell shell =
                Shell.in(folder)
                        .with("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts")));
        // Log4j takes longer to start than MaelstromCommand lets a node compute.
        Shell.Result run =
                shell.run(
                        "",
                        Shell.home().resolve("lib/bin/maelstrom"),
                        "test",
                        "-w",
                        "echo",
                        "--node-count",
                        "2",
                        "--time-limit",
                        "2",
                        "--seed",
                        "1",
                        "--bin",
                        "%s -cp %s Echo".formatted(JAVA, classpath));
        assertEquals(0, run.status(), run::toString);
        assertTrue(run.out().contains("in this JVM") && !run.out().contains("Note"), run::toString);
    }

    @Tag("slow")
    @Test
    void aBugBehindTheFallbackIsFound() throws IOException {
        Shell.assumeThereIs("cc");
        build("if (count == 30) { %s System.exit(7); }".formatted(SOCKET));
        String printed = test(255, "thin.jar", "--rate 50 --seed 1");
        assertTrue(printed.contains("status 7") && printed.contains(CodeText.of(Code.SOME_PROCESSES)), printed);
    }

    @Tag("slow")
    @Test
    void aLoopIsReportedWithItsLine() throws IOException {
        build("if (count == 30) java.util.stream.LongStream.range(0, Long.MAX_VALUE).boxed().max(Long::compare);");
        Shell.Result run =
                MaelstromCommand.alone(
                        Shell.in(folder), "test -w echo --bin thin.jar --node-count 1 --rate 50 --seed 1".split(" "));
        assertEquals(255, run.status(), run::toString);
        assertTrue(Pattern.compile("\\.java:\\d+: does it loop").matcher(run.out()).find(), run::toString);
    }

    @Tag("slow")
    @Test
    void theCureForSpringBootsLauncherWorks() throws IOException {
        Shell.assumeThereIs("unzip");
        build("");
        Path classes = folder.resolve("classes");
        Files.move(
                classes.resolve("Echo.class"),
                Files.createDirectories(classes.resolve("BOOT-INF/classes")).resolve("Echo.class"));
        Scripts.compile(
                List.of(
                        Files.writeString(
                                folder.resolve("JarLauncher.java"),
"""
package org.springframework.boot.loader;
public class JarLauncher {
    public static void main(String[] args) throws Exception {
        Class.forName("Echo").getMethod("main", String[].class).invoke(null, (Object) args);
    }
}
""")),
                classes);
        jar(
                "boot.jar",
                "org.springframework.boot.loader.JarLauncher",
                "Start-Class: Echo\nClass-Path: thin.jar\n",
                List.of("org/springframework/boot/loader/JarLauncher.class", "BOOT-INF/classes/Echo.class"));
        String output = test(0, "boot.jar", "--seed 1");
        Matcher cure =
                Pattern.compile("Spring Boot's launcher.*?: (unzip .*?) Then test: --bin \"(.*?)\"").matcher(output);
        assertTrue(output.contains(PROCESSES) && cure.find(), output);
        assertEquals(0, shell().run("", "sh", "-c", cure.group(1)).status());
        assertFalse(test(0, cure.group(2), "--seed 1").contains(PROCESSES));
    }
}
