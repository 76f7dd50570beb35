package bench.program;

import module java.base;

/** Reads the dynamic linker and the section names of a Linux executable. */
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
    private static final int SECTIONS_AT = 40;
    private static final int SECTION_HEADER_SIZE_AT = 58;
    private static final int NAMES_SECTION_AT = 62;
    private static final int SECTION_CONTENT_AT = 24;

    private ElfFile() {}

    /** No library can be loaded into a program that is linked statically. Most in Go are like that. */
    public static boolean isStatic(Path program) throws IOException {
        return map(program).filter(file -> linkerSegment(file).isEmpty()).isPresent();
    }

    /** The program's linker if this machine lacks it, as with a binary from NixOS or Alpine. */
    static Optional<String> missingLinker(Path program) {
        try {
            return map(program)
                    .flatMap(file -> linkerSegment(file).map(at -> strings(file, at, CONTENT_AT)))
                    .map(List::getFirst)
                    .filter(linker -> !new File(linker).exists());
        } catch (IOException | IndexOutOfBoundsException e) {
            return Optional.empty(); // starting a damaged file reports what is wrong with it
        }
    }

    /** Empty if the program has another format, is damaged, or is executable but not readable. */
    public static List<String> sectionNames(Path program) {
        try {
            return map(program).map(file -> strings(file, namesSection(file), SECTION_CONTENT_AT)).orElse(List.of());
        } catch (IOException | IndexOutOfBoundsException e) {
            return List.of();
        }
    }

    private static int namesSection(ByteBuffer file) {
        return (int) file.getLong(SECTIONS_AT) + file.getChar(SECTION_HEADER_SIZE_AT) * file.getChar(NAMES_SECTION_AT);
    }

    /** The null-terminated strings in a segment or a section. The headers of both have the size in the same place. */
    private static List<String> strings(ByteBuffer file, int header, int contentAt) {
        ByteBuffer text =
                file.slice((int) file.getLong(header + contentAt), (int) file.getLong(header + CONTENT_SIZE_AT));
        return List.of(StandardCharsets.UTF_8.decode(text).toString().split("\0", -1));
    }

    private static Optional<ByteBuffer> map(Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(program)) {
            long size = Math.min(channel.size(), Integer.MAX_VALUE);
            return Optional.of(channel.map(FileChannel.MapMode.READ_ONLY, 0, size).order(ByteOrder.LITTLE_ENDIAN))
                    .filter(file -> file.limit() >= HEADER_BYTES && file.getInt(0) == MAGIC);
        }
    }

    private static Optional<Integer> linkerSegment(ByteBuffer file) {
        int segments = (int) file.getLong(SEGMENTS_AT);
        int size = file.getShort(SEGMENT_SIZE_AT);
        return IntStream.range(0, file.getShort(SEGMENT_COUNT_AT))
                .mapToObj(i -> segments + i * size)
                .filter(at -> at >= 0 && at < file.limit() - size) // a part of a program may be missing
                .filter(at -> file.getInt(at) == LINKER)
                .findFirst();
    }
}
