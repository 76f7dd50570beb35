import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Code;
import bench.node.jvm.InJvmEligibility;
import bench.node.jvm.JavaOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts with threads, clocks, options and libraries of their own get the same verdict on sim as elsewhere. */
class InJvmEligibilityTest {

    @RegisterExtension static final Workplace WORKPLACE = new Workplace();

    private final Path folder = WORKPLACE.folder();

    @Tag("slow")
    @Tag("real")
    @Test
    void whatOnlyAProcessCanDoWorksOnSim() throws IOException {
        Shell.assumeThereIs("cc");
        Files.writeString(
                folder.resolve("own.java"),
                """
                //JAVA 25+
                //PREVIEW
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                //JAVA_OPTIONS --add-opens java.base/java.lang=ALL-UNNAMED -XX:+UseParallelGC -Xmx200m
                import java.lang.management.ManagementFactory;
                import javax.management.ObjectName;
                record Generate() {}
                record GenerateOk(long id) {}
                public interface StateMXBean {}
                public static class State implements StateMXBean {}
                void main() throws Exception {
                    String.class.getDeclaredField("value").setAccessible(true);
                    ManagementFactory.getPlatformMBeanServer().registerMBean(new State(), new ObjectName("a:b=c"));
                    AtomicLong last = new AtomicLong(new Random().nextLong());
                    Executors.newScheduledThreadPool(1)
                            .scheduleAtFixedRate(last::incrementAndGet, 0, 1, TimeUnit.HOURS);
                    Maelstrom.serve(node -> node.on(Generate.class, _ -> {
                        Thread.sleep(100);
                        return new GenerateOk(last.incrementAndGet());
                    }));
                }
                """
                        .formatted(Shell.home().resolve("lib/Maelstrom.java")));
        assertTrue(valid("--once").contains(CodeText.of(Code.PROCESSES)));
        assertTrue(valid("--seeds", "1..2").contains("2 valid"));
    }

    private String valid(String... options) {
        Shell.Result run =
                MaelstromCommand.run(
                        folder,
                        Stream.concat(
                                        Stream.of(
                                                "test",
                                                "-w",
                                                "unique-ids",
                                                "--node-count",
                                                "2",
                                                "--time-limit",
                                                "2",
                                                "--engine",
                                                "sim",
                                                "--bin",
                                                "own.java"),
                                        Stream.of(options))
                                .toArray(String[]::new));
        assertEquals(0, run.status(), run.out() + run.err());
        return run.out();
    }

    /** Nodes in one JVM are faster, so a library or an option that changes nothing there must not cost that. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    return text.length();                |                            | true
                    return text.length();                | -Xmx1g -Dcolour=red -ea    | true
                    return text.length();                | --add-modules java.sql     | false
                    return text.length();                | -Xmx1g -Xss64m             | false
                    return System.nanoTime();            |                            | true
                    new Thread().start(); return 1;      |                            | false
                    """)
    void nodesShareAJvmIfTheirLibrariesAndOptionsAllowIt(String code, String options, boolean share) throws Exception {
        Path library = Files.createDirectory(folder.resolve("library"));
        Path script = Files.createDirectory(folder.resolve("script" + code.hashCode() + options));
        Path source = Files.createDirectories(folder.resolve("sources/other")).resolve("Tool.java");
        Scripts.compile(
                List.of(
                        Files.writeString(
                                source,
                                "package other; public class Tool { "
                                        + "public static long of(String text) { "
                                        + code
                                        + " } }")),
                library);
        JavaOptions given = new JavaOptions(options == null ? List.of() : List.of(options.split(" ")));
        assertEquals(share, InJvmEligibility.reasonsAgainst(List.of(script, library), given).isEmpty());
    }
}
