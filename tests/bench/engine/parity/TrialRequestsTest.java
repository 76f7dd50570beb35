import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.engine.parity.ParityCheck;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.TestService;
import bench.verify.TestSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The process of a parity check gets every type of request. */
@Tag("real")
class TrialRequestsTest {

    /** Copies the stdin of a process to a file. A direct call of setIn would keep the script out of this JVM. */
    private static final String RECORDER =
            """
            void main() throws Exception {
                if ("app".equals(getClass().getClassLoader().getName())) {
                    OutputStream copy = new FileOutputStream("%s");
                    InputStream recorded = new FileInputStream(FileDescriptor.in) {
                        public int read(byte[] bytes, int offset, int length) throws IOException {
                            int count = super.read(bytes, offset, length);
                            copy.write(bytes, offset, Math.max(0, count));
                            return count;
                        }
                    };
                    System.class.getMethod("setIn", InputStream.class).invoke(null, recorded);
                }
            """;

    @TempDir private Path folder;

    @Tag("slow")
    @Test
    void ofALog() throws IOException {
        ofOtherWorkloads(
                "lib/examples/leader_log.java", "kafka", null, "commit_offsets init list_committed_offsets poll send");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    lib/examples/flooding.java, broadcast,       ,    broadcast init read topology
                    txn.java,                   txn-rw-register, ,    init txn
                    lib/examples/leader.java,   lin-kv,          ,    cas init read write
                    lib/examples/leader.java,   lin-kv,          cas, init read write
                    """)
    void ofOtherWorkloads(String script, String workload, String without, String types) throws IOException {
        Path original = Shell.home().resolve(script);
        Path input = folder.resolve("stdin");
        String source =
                Pattern.compile("(?m)^//SOURCES .*")
                        .matcher(Files.readString(original))
                        .replaceAll(line -> line.group().replace(" ", " " + original.getParent() + "/"));
        Files.writeString(folder.resolve("node.java"), source.replace("void main() {", RECORDER.formatted(input)));
        TestService service = new TestService(Contexts.in(folder));
        TestSpec spec =
                TestSpec.of(
                        "node.java",
                        TestOptions.minimal(workload, 1)
                                .with(TestOption.WITHOUT, without == null ? Set.of() : Set.of(without))
                                .validated());
        try (ParityCheck check = new ParityCheck(service.engines().sim(), service.prepare(spec).request())) {
            assertEquals(Optional.empty(), check.compareOneNode());
            assertFalse(check.isIncomplete());
        }
        assertEquals(
                types,
                Pattern.compile("\"type\":\"(\\w+)\"")
                        .matcher(Files.readString(input))
                        .results()
                        .map(type -> type.group(1))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }
}
