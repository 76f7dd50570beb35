package bench.node.jvm;

import module java.base;
import bench.node.LineReader;

/** An output stream that passes each line of UTF-8 to a consumer. Lines end as they do in {@link LineReader}. */
public class LineSplitter extends OutputStream {
    private final Consumer<String> consumer;
    private final int maxBytes;
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();

    /** Whether the last byte was a carriage return. A line feed right behind it ends no further line. */
    private boolean isBehindReturn;

    /** @param maxBytes a longer line is passed on in pieces, because a node may print forever without a newline */
    public LineSplitter(Consumer<String> consumer, int maxBytes) {
        this.consumer = consumer;
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int lineStart = offset;
        int capacity = maxBytes - partialLine.size(); // how many bytes from lineStart on still fit into the line
        for (int index = offset; index < end; index++) {
            boolean isLineEnd = LineReader.isLineEnd(bytes[index]);
            boolean isLineFull = index - lineStart == capacity;
            boolean completesLastLineEnd = isBehindReturn && bytes[index] == '\n';
            isBehindReturn = bytes[index] == '\r';
            if (completesLastLineEnd) {
                lineStart = index + 1;
            } else if (isLineEnd || isLineFull) {
                partialLine.write(bytes, lineStart, index - lineStart);
                consumer.accept(take());
                lineStart = isLineEnd ? index + 1 : index;
                capacity = maxBytes;
            }
        }
        partialLine.write(bytes, lineStart, end - lineStart);
    }

    /** Returns the text that has been written, but not yet passed on because its newline is missing. */
    public String unfinished() {
        return partialLine.toString(StandardCharsets.UTF_8);
    }

    /** Removes and returns the {@linkplain #unfinished unfinished} line. */
    String take() {
        String text = unfinished();
        partialLine.reset();
        return text;
    }
}
