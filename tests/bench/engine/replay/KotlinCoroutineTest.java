import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.engine.replay.SnapshotReader;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which fields a trace shows of the classes that Kotlin's compiler makes. They are imitated in Java. */
class KotlinCoroutineTest {

    private static final String METADATA =
            """
            package kotlin.coroutines.jvm.internal;
            @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
            public @interface DebugMetadata { int[] i(); String[] s(); String[] n(); }
            """;

    private static final String COROUTINE =
            """
            @kotlin.coroutines.jvm.internal.DebugMetadata(
                    i = {0, 0, 1, 1, 1},
                    s = {"L$0", "L$1", "L$0", "L$1", "L$2"},
                    n = {"$this$launch", "first", "$this$launch", "peer", "unused"})
            public class Coroutine {
                static final class Companion {}
                static final Companion Companion = new Companion();
                static final int[] $cache = {1};
                static int requests = 3;

                Object L$0 = "scope", L$1 = "n1", L$2 = null, result = "result";
                int label;

                public Coroutine(int label) { this.label = label; }
            }
            """;

    @Test
    void aSuspendedFunctionShowsItsVariablesUnderTheirNames(@TempDir Path folder) throws Exception {
        Path metadata = Files.writeString(folder.resolve("DebugMetadata.java"), METADATA);
        Path coroutine = Files.writeString(folder.resolve("Coroutine.java"), COROUTINE);
        String[] arguments = {"-proc:none", "-d", folder.toString(), metadata.toString(), coroutine.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));

        try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Constructor<?> atLabel = loader.loadClass("Coroutine").getConstructor(int.class);
            assertEquals("{requests:3}", fieldsOf(atLabel.newInstance(0)));
            assertEquals("{requests:3,first:\"n1\"}", fieldsOf(atLabel.newInstance(1)));
            assertEquals("{requests:3,peer:\"n1\"}", fieldsOf(atLabel.newInstance(2)));
        }
    }

    private static String fieldsOf(Object root) {
        return SnapshotReader.fieldsOf(root, List.of(), () -> {}, _ -> {}).values().text();
    }
}
