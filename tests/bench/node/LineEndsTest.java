import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.LineReader;
import bench.node.jvm.LineSplitter;
import org.junit.jupiter.api.Test;

/** The lines of a process and of an in-process node end where those of a BufferedReader do, which upstream uses. */
class LineEndsTest {

    private static final int MAX_BYTES = 100;

    @Test
    void aLineEndsAtALineFeedACarriageReturnOrBothHoweverTheBytesAreSplit() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int sample = 0; sample < 500; sample++) {
            StringBuilder text = new StringBuilder();
            random.ints(12, 0, 3).forEach(index -> text.append("a\r\n".charAt(index)));
            text.append("end\n");
            byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
            int chunk = random.nextInt(1, 6);

            List<String> expected = text.toString().lines().toList();
            assertEquals(expected, read(bytes, chunk), text.toString());
            assertEquals(expected, split(bytes, chunk), text.toString());
        }
    }

    private static List<String> read(byte[] bytes, int chunk) throws IOException {
        InputStream pipe =
                new ByteArrayInputStream(bytes) {
                    @Override
                    public int read(byte[] buffer) {
                        return read(buffer, 0, chunk);
                    }
                };
        LineReader reader = new LineReader(pipe, MAX_BYTES);
        List<String> lines = new ArrayList<>();
        for (String line = reader.next(); line != null; line = reader.next()) {
            lines.add(line);
        }
        return lines;
    }

    private static List<String> split(byte[] bytes, int chunk) {
        List<String> lines = new ArrayList<>();
        LineSplitter splitter = new LineSplitter(lines::add, MAX_BYTES);
        for (int offset = 0; offset < bytes.length; offset += chunk) {
            splitter.write(bytes, offset, Math.min(chunk, bytes.length - offset));
        }
        return lines;
    }
}
