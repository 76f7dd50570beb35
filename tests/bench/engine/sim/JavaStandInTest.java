import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import bench.engine.sim.JavaStandIn;
import bench.engine.sim.StartScript;
import bench.engine.sim.StartScript.OnlyJava;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.LaunchSpec;
import bench.program.java.JavaCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which shell scripts only start Java, and what they give it. */
@Tag("real")
class JavaStandInTest {

    private static final String JDK = System.getProperty("java.home");
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", Shell.path(), "JAVA_HOME", JDK, "OWN_JDK", JDK);

    @TempDir Path folder;

    private StartScript examine(String script, String... args) throws IOException {
        Path file = Shell.program(folder.resolve("run"), script);
        List<String> words = Stream.concat(Stream.of(file.toString()), Stream.of(args)).toList();
        return JavaStandIn.examine(new LaunchSpec(words, folder, ENVIRONMENT)).orElseThrow();
    }

    private Optional<JavaCommand> commandOf(String script, String... args) throws IOException {
        return examine(script, args) instanceof OnlyJava only ? Optional.of(only.command()) : Optional.empty();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec java Main",
                "java Main",
                "set -e; ${JAVA:-java} Main",
                "exec \"$JAVA_HOME/bin/java\" Main",
                "test -x \"$JAVA_HOME/bin/javac\" && java Main",
                "java Main 2>> node.log",
                "echo starting >&2; java Main; exit 3",
                "here=$(dirname \"$0\"); exec \"$here/common\" Main",
                "\"$JAVA_HOME/bin/java\" -version 2>&1 | grep -q version && java Main",
                "unused=$RANDOM; java Main",
                "export JAVA_HOME=$(dirname $(dirname $(readlink -f $(which java)))); exec $JAVA_HOME/bin/java Main"
            })
    void theseOnlyStartJava(String script) throws IOException {
        Shell.program(folder.resolve("common"), "exec java \"$@\"");
        assertEquals(Optional.of("Main"), commandOf(script).map(JavaCommand::mainClass));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "true java",
                "java --version; java Main",
                "while :; do java Main; done",
                "until java Main; do :; done",
                "java Main $$",
                "ID=$$ java Main",
                "mkdir $$; cd $$; java Main",
                "java Main | tee out",
                "cat | java Main",
                "java Main > out; cat out",
                "cat > in; java Main < in",
                "read -r line; java Main",
                "echo starting; java Main",
                "java Main; echo done",
                "java Main 2>&1",
                "java Main & wait",
                "java Main \"$MAELSTROM_DISK\"",
                "MAELSTROM_DISK=. java Main",
                "touch \"$MAELSTROM_DISK/started\"; java Main",
                "cd \"$MAELSTROM_DISK\" && rm -f ./*; cd /; java Main",
                "java -jar missing.jar",
                "PATH=$OWN_JDK/bin; java Endless.java"
            })
    void theseStayProcesses(String script) throws IOException {
        Files.writeString(folder.resolve("Endless.java"), "void main() { while (true) { } }");
        assertEquals(Optional.empty(), commandOf(script));
    }

    @Test
    void theCommandHasWhatTheScriptGaveAndNothingOfTheStandIn() throws IOException {
        Path classes = Files.createDirectories(folder.resolve("my app/classes")).toRealPath();
        JavaCommand command =
                commandOf("cd 'my app'; export A='1\n=2'; java -ea -cp classes Main \"$@\"", "a b", "").orElseThrow();
        assertEquals(
                new JavaCommand(
                        List.of(classes),
                        "Main",
                        List.of("a b", ""),
                        List.of("-ea"),
                        command.environment(),
                        Optional.empty(),
                        Optional.of(classes.getParent())),
                command);
        assertEquals("1\n=2", command.environment().get("A"));
        assertTrue(command.environment().entrySet().containsAll(ENVIRONMENT.entrySet()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    java -Dpid=$$ Main               | -Dpid differs between two starts
                    ID=$$ java Main                  | ID differs between two starts
                    set -a; AT=$SECONDS; java Main   | AT depends on the time
                    ID=$((RANDOM % 1)) java Main     | ID depends on the time or on a random number
                    true && echo starting; java Main | printed to stdout
                    false && java Main               | does not reach that line
                    $OWN_JDK/bin/java Main           | a JDK of its own
                    java -jar missing.jar            | neither a main class nor a jar
                    """)
    void theReasonIsTheTrueOne(String script, String expected) throws IOException {
        String reason = ((StartScript.RunsForEachNode) examine(script)).reason();
        assertTrue(reason.startsWith("run:2 ") && reason.contains(expected), reason);
    }

    @Test
    void gradlesScriptIsRunBehindAWrapperOrALinkUnlessItDoesMore() throws IOException {
        String generated =
                """
                #   node start up script for POSIX generated by Gradle.
                CLASSPATH=$APP_HOME/%s
                JAVACMD=java
                %s
                eval set -- $JAVA_OPTS Main
                exec "$JAVACMD" "$@"
                """;
        Files.createSymbolicLink(
                folder.resolve("link"), Shell.program(folder.resolve("node"), generated.formatted("lib/node.jar", "")));
        assertEquals(List.of("-ea"), commandOf("JAVA_OPTS=-ea exec ./link").orElseThrow().options());
        Shell.program(folder.resolve("gradlew"), generated.formatted("gradle/wrapper/gradle-wrapper.jar", ""));
        assertEquals(Optional.empty(), commandOf("exec ./gradlew run"));
        for (String edit : List.of("touch started", "JAVA_OPTS=-Dyear=$(date +%Y)")) {
            Shell.program(folder.resolve("node"), generated.formatted("lib/node.jar", edit));
            assertEquals(Optional.empty(), commandOf("exec ./link"), edit);
        }
    }

    @Test
    void aScriptThatDoesMoreIsNotRun() throws IOException {
        assertEquals(Optional.empty(), commandOf("mkdir -p classes; java Build.java && touch built; java Main"));
        assertEquals(List.of(folder.resolve("run")), FileTree.children(folder).toList());
    }

    @Test
    void aRedirectedLogStaysEmptyAndGetsANote() throws IOException {
        assertEquals(
                List.of(Finding.of(Code.LOG_NOT_REDIRECTED)),
                ((OnlyJava) examine("\"$JAVA_HOME/bin/java\" Main 2>> node.log")).findings());
        assertEquals("", Files.readString(folder.resolve("node.log")));
    }

    @Test
    void aScriptForAnotherLanguageIsNotRun() throws IOException {
        assertEquals(Optional.empty(), commandOf("# a port from java\ntouch started; python3 java/node.py"));
        assertFalse(Files.exists(folder.resolve("started")));
    }
}
