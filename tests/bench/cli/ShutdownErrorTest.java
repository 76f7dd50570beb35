import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.cli.main.Cli;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a signal, the main thread goes on while the JVM shuts down. What fails then is no error to report. */
@Tag("slow")
@Tag("real")
class ShutdownErrorTest {

    /** Runs a command that fails while its JVM shuts down, until the command has ended or has been halted. */
    static final class FailingDuringShutdown {

        public static void main(String... args) {
            Context context = Context.ofProcess();
            CommandLauncher launcher = ProcessBuilder::start;
            Runtime.getRuntime()
                    .addShutdownHook(
                            new Thread(() -> {
                                Thread command =
                                        Thread.ofPlatform()
                                                .daemon()
                                                .start(() ->
                                                        Cli.run(
                                                                context,
                                                                launcher,
                                                                "test",
                                                                "-w",
                                                                "echo",
                                                                "--bin",
                                                                "./missing"));
                                Await.until(
                                        "the command has ended or halted",
                                        () ->
                                                !command.isAlive()
                                                        || Arrays.toString(command.getStackTrace())
                                                                .contains("haltIfEnding"));
                            }));
        }
    }

    @Test
    void anErrorDuringShutdownIsNotPrinted() throws IOException {
        Process jvm =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                "-Dbench.home=" + Shell.home(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                FailingDuringShutdown.class.getName())
                        .redirectErrorStream(true)
                        .start();
        assertEquals(List.of(), jvm.inputReader().lines().filter(line -> !line.startsWith("Picked up ")).toList());
    }
}
