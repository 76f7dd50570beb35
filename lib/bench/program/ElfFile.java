package bench.program;

import module java.base;

/** Reads from a Linux executable which dynamic linker loads it. */
public final class ElfFile {

    /** Where things stand in a program for Linux with 64 bits (ELF), and what they mean. */
    private static final int MAGIC = 0x464C457F;
    private static final int SEGMENTS_AT = 32;
    private static final int SEGMENT_SIZE_AT = 54;
    private static final int SEGMENT_COUNT_AT = 56;
    private static final int HEADER_BYTES = 64;
    private static final int LINKER = 3;
    private static final int CONTENT_AT = 8;
    private static final int CONTENT_SIZE_AT = 32;
    private static final int LARGEST = 200_000_000;

    private ElfFile() {
    }

    /** No library can be loaded into a program that is linked statically. Most in Go are like that. */
    public static boolean isStatic(Path program) throws IOException {
        return map(program).filter(file -> linkerSegment(file).isEmpty()).isPresent();
    }

    /** The program's linker if this machine lacks it, as with a binary from NixOS or Alpine. */
    static Optional<String> missingLinker(Path program) {
        try {
            return map(program).flatMap(file -> linkerSegment(file).map(at -> file.slice(
                            (int) file.getLong(at + CONTENT_AT), (int) file.getLong(at + CONTENT_SIZE_AT))))
                    .map(name -> StandardCharsets.UTF_8.decode(name).toString().split("\0")[0])
                    .filter(linker -> !new File(linker).exists());
        } catch (IOException | IndexOutOfBoundsException e) {
            return Optional.empty(); // starting a damaged file reports what is wrong with it
        }
    }

    private static Optional<ByteBuffer> map(Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(program)) {
            return Optional.of(channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), LARGEST))
                            .order(ByteOrder.LITTLE_ENDIAN))
                    .filter(file -> file.limit() >= HEADER_BYTES && file.getInt(0) == MAGIC);
        }
    }

    private static Optional<Integer> linkerSegment(ByteBuffer file) {
        int segments = (int) file.getLong(SEGMENTS_AT);
        int size = file.getShort(SEGMENT_SIZE_AT);
        return IntStream.range(0, file.getShort(SEGMENT_COUNT_AT)).mapToObj(i -> segments + i * size)
                .filter(at -> at >= 0 && at < file.limit() - size) // a part of a program may be missing
                .filter(at -> file.getInt(at) == LINKER).findFirst();
    }
}
