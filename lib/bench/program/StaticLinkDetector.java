package bench.program;

import module java.base;

/** Recognizes programs that are linked statically: no library can be loaded into them. Most in Go are like that. */
public final class StaticLinkDetector {

    /** Where things stand in a program for Linux with 64 bits (ELF), and what they mean. */
    private static final int MAGIC = 0x464C457F;
    private static final int SEGMENTS_AT = 32;
    private static final int SEGMENT_SIZE_AT = 54;
    private static final int SEGMENT_COUNT_AT = 56;
    private static final int HEADER_BYTES = 64;
    private static final int LINKER = 3;
    private static final int LARGEST = 200_000_000;

    private StaticLinkDetector() {
    }

    public static boolean is(Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(program)) {
            ByteBuffer file = channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), LARGEST))
                    .order(ByteOrder.LITTLE_ENDIAN);
            if (file.limit() < HEADER_BYTES || file.getInt(0) != MAGIC) {
                return false;
            }
            int segments = (int) file.getLong(SEGMENTS_AT);
            int size = file.getShort(SEGMENT_SIZE_AT);
            return IntStream.range(0, file.getShort(SEGMENT_COUNT_AT)).map(i -> segments + i * size)
                    .filter(at -> at >= 0 && at < file.limit() - size) // a part of a program may be missing
                    .noneMatch(at -> file.getInt(at) == LINKER);
        }
    }
}
