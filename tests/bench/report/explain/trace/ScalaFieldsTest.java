import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A trace names a field of Scala as its source does, and cites the line that assigns it. */
@Tag("slow")
class ScalaFieldsTest {

    private static final int LINE_OF_ASSIGNMENT = 6;

    /** What scalac makes of a private variable that a closure changes: two accessors, and a method for the closure. */
    private static final String NODE =
            """
            public class Ids {
                static int org$demo$Ids$$last;
                static int org$demo$Ids$$last() { return org$demo$Ids$$last; }
                static void org$demo$Ids$$last_$eq(int value) { org$demo$Ids$$last = value; }
                static void $anonfun$main$1(String line) {
                    org$demo$Ids$$last_$eq(org$demo$Ids$$last() + 1);
                    IO.println(line.replace("src", "@").replace("dest", "src").replace("@", "dest")
                            .replace("msg_id", "in_reply_to").replaceFirst("(type.:.[a-z]+)", "$1_ok")
                            .replaceAll(",.node_id.:.n[0-9]+.|,.node_ids.:[^]]*]", "").replace("hello", "wrong"));
                }
                public static void main(String[] args) {
                    while (IO.readln() instanceof String line) $anonfun$main$1(line);
                }
            }
            """;

    /** Adds what Java's source cannot say: the name of the source file, and that the closure is synthetic. */
    private static void markAsScala(ClassBuilder type, ClassElement element) {
        if (element instanceof SourceFileAttribute) {
            type.with(SourceFileAttribute.of("Ids.scala"));
        } else if (element instanceof MethodModel method && method.methodName().stringValue().startsWith("$anonfun")) {
            type.withMethod(
                    method.methodName(),
                    method.methodType(),
                    ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                    copy -> copy.with(method.code().orElseThrow()));
        } else {
            type.with(element);
        }
    }

    @Test
    void aChangeHasThePlainNameAndTheLineThatCallsTheSetter(@TempDir Path folder) throws IOException {
        Scripts.compile("Ids", NODE, folder);
        Files.move(folder.resolve("Ids.java"), folder.resolve("Ids.scala"));
        Path compiled = folder.resolve("Ids.class");
        ClassFile files = ClassFile.of();
        Files.write(compiled, files.transformClass(files.parse(compiled), ScalaFieldsTest::markAsScala));
        Files.writeString(
                folder.resolve("run.scenario"),
                """
                test -w echo --nodes n0 --seed 1
                ----
                1.1 s  n0 echo "hello"
                ----
                """);

        JsonResult result = JsonResult.run(folder, "test", "--scenario", "run.scenario", "--bin", "java -cp . Ids");

        JsonNode failing = result.json().at("/findings/0/trace/steps").valueStream().toList().getLast();
        assertEquals(
                LINE_OF_ASSIGNMENT,
                failing.path("changed-at").path("n0.last: 1 → 2").path("line").asInt(),
                result.toString());
    }
}
