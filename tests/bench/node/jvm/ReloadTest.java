import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** With {@code --watch} one JVM runs many versions of a script. */
@Isolated("it counts all classes of this JVM")
class ReloadTest {

    private static final int WARM_UP = 5;
    private static final int VERSIONS = 20;

    /** After a run, its nodes wait for input for ever. Only the garbage collector removes them. */
    private static final String TEXT = """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            void main() {
                Maelstrom.serve(node -> {
                    node.every(1_000, () -> node.log("version %d"));
                    node.on(Echo.class, request -> new EchoOk(request.echo()));
                });
            }
            """;

    @TempDir
    private Path folder;

    @Tag("slow")
    @Test
    @DisabledIfSystemProperty(named = Coverage.AGENT_PROPERTY, matches = ".+",
            disabledReason = "with JaCoCo's agent, the classes of old scripts stay loaded")
    void nothingStaysOfOldVersions() throws IOException {
        runVersions(WARM_UP);
        long before = classes();
        runVersions(VERSIONS);
        long kept = classes() - before;
        assertTrue(kept < VERSIONS, kept + " classes more after " + VERSIONS + " versions of a script that has 3");
    }

    /** A stack overflow inside Jackson can leave this lock held by a thread that has ended. */
    @Test
    void aLockThatAnEarlierScriptLeftHeldBlocksNoLaterOne() throws Exception {
        Object part = Maelstrom.JSON.getTypeFactory();
        for (String name : List.of("_typeCache", "_map", "evictionLock")) {
            Field field = part.getClass().getDeclaredField(name);
            field.setAccessible(true);
            part = field.get(part);
        }
        Thread.ofPlatform().start(((Lock) part)::lock).join();
        Scripts.compile("echoing", TEXT.formatted(0), folder)
                .assertValid("echoing", List.of("-w", "echo", "--node-count", "2", "--time-limit", "2"));
    }

    private void runVersions(int count) throws IOException {
        for (int version = 0; version < count; version++) {
            Scripts.compile("echoing", TEXT.formatted(version), folder)
                    .run("echoing", List.of("-w", "echo", "--node-count", "2", "--time-limit", "2"), version);
        }
    }

    /** The number of loaded classes when no more can be unloaded. */
    private static long classes() {
        long last = Long.MAX_VALUE;
        long now = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
        while (now < last) {
            last = now;
            System.gc();
            now = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
        }
        return now;
    }
}
