package bench.program;

import module java.base;

/**
 * Reads the dynamic linker and the section names of a Linux executable, in the little-endian ELF64 format.
 *
 * <p>The file header points to two tables. The program headers describe the segments that the kernel loads, and the
 * section headers describe named parts such as {@code .debug_line}. The field names in the comments are from elf(5).
 */
public final class ElfFile {

    /** The bytes 0x7F, 'E', 'L', 'F', as a little-endian int. */
    private static final int MAGIC = 0x464C457F;

    private static final int FILE_HEADER_BYTES = 64;

    // Field offsets in the file header.
    private static final int PROGRAM_HEADERS_OFFSET = 32; // e_phoff
    private static final int SECTION_HEADERS_OFFSET = 40; // e_shoff
    private static final int PROGRAM_HEADER_SIZE_OFFSET = 54; // e_phentsize
    private static final int PROGRAM_HEADER_COUNT_OFFSET = 56; // e_phnum
    private static final int SECTION_HEADER_SIZE_OFFSET = 58; // e_shentsize
    private static final int NAMES_SECTION_INDEX_OFFSET = 62; // e_shstrndx

    // Field offsets in a program header or a section header.
    private static final int SEGMENT_CONTENT_OFFSET = 8; // p_offset
    private static final int SECTION_CONTENT_OFFSET = 24; // sh_offset
    private static final int CONTENT_SIZE_OFFSET = 32; // p_filesz and sh_size

    /** The type of the segment that holds the path of the dynamic linker. A program header begins with its type. */
    private static final int PT_INTERP = 3;

    private ElfFile() {}

    /**
     * Whether a file is an ELF executable without a dynamic linker, as most Go programs are. No library can be
     * preloaded into such a program.
     */
    public static boolean isStatic(Path program) throws IOException {
        Optional<ByteBuffer> elf = map(program);
        return elf.isPresent() && findLinkerHeader(elf.get()).isEmpty();
    }

    /** Returns the program's dynamic linker if this machine lacks it, as with a binary from NixOS or Alpine. */
    static Optional<String> missingLinker(Path program) {
        try {
            return map(program).flatMap(ElfFile::linker).filter(linker -> !new File(linker).exists());
        } catch (IOException | IndexOutOfBoundsException e) {
            return Optional.empty(); // starting a damaged file reports what is wrong with it
        }
    }

    /** Returns the section names, or none if the program has another format, is damaged, or is not readable. */
    public static List<String> sectionNames(Path program) {
        try {
            return map(program).map(ElfFile::readSectionNames).orElse(List.of());
        } catch (IOException | IndexOutOfBoundsException e) {
            return List.of();
        }
    }

    private static List<String> readSectionNames(ByteBuffer elf) {
        int firstHeader = (int) elf.getLong(SECTION_HEADERS_OFFSET);
        int headerSize = elf.getChar(SECTION_HEADER_SIZE_OFFSET); // getChar reads 16 bits without a sign
        int namesSection = elf.getChar(NAMES_SECTION_INDEX_OFFSET);
        return readStrings(elf, firstHeader + headerSize * namesSection, SECTION_CONTENT_OFFSET);
    }

    private static Optional<String> linker(ByteBuffer elf) {
        return findLinkerHeader(elf).map(header -> readStrings(elf, header, SEGMENT_CONTENT_OFFSET).getFirst());
    }

    /** Returns the position of the program header of type {@link #PT_INTERP}, or empty if there is none. */
    private static Optional<Integer> findLinkerHeader(ByteBuffer elf) {
        int firstHeader = (int) elf.getLong(PROGRAM_HEADERS_OFFSET);
        int headerSize = elf.getShort(PROGRAM_HEADER_SIZE_OFFSET);
        int headerCount = elf.getShort(PROGRAM_HEADER_COUNT_OFFSET);
        for (int i = 0; i < headerCount; i++) {
            int header = firstHeader + i * headerSize;
            boolean isInsideFile = header >= 0 && header < elf.limit() - headerSize; // the file may be truncated
            if (isInsideFile && elf.getInt(header) == PT_INTERP) {
                return Optional.of(header);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the null-terminated strings in a segment or a section.
     *
     * @param header       the position of the segment's or section's header in the file
     * @param contentField the offset, in that header, of the field that points to the content
     */
    private static List<String> readStrings(ByteBuffer elf, int header, int contentField) {
        int start = (int) elf.getLong(header + contentField);
        int size = (int) elf.getLong(header + CONTENT_SIZE_OFFSET);
        String content = StandardCharsets.UTF_8.decode(elf.slice(start, size)).toString();
        return List.of(content.split("\0", -1));
    }

    /** Maps a file into memory. Returns empty if it is not an ELF file. */
    private static Optional<ByteBuffer> map(Path program) throws IOException {
        if (!Files.isRegularFile(program)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(program)) {
            long size = Math.min(channel.size(), Integer.MAX_VALUE);
            ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, size).order(ByteOrder.LITTLE_ENDIAN);
            boolean isElf = bytes.limit() >= FILE_HEADER_BYTES && bytes.getInt(0) == MAGIC;
            return isElf ? Optional.of(bytes) : Optional.empty();
        }
    }
}
