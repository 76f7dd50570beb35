package bench.program;

import module java.base;
import net.fornwall.jelf.ElfException;

/** Asks the library jelf for the dynamic linker and the sections of a Linux executable. */
public final class ElfFile {

    private ElfFile() {}

    /**
     * Whether a file is an ELF executable without a dynamic linker, as most Go programs are. No library can be
     * preloaded into such a program.
     */
    public static boolean isStatic(Path program) {
        return query(program, elf -> elf.getInterpreter() == null).orElse(false);
    }

    /** Returns the program's dynamic linker if this machine lacks it, as with a binary from NixOS or Alpine. */
    static Optional<String> missingLinker(Path program) {
        return query(program, elf -> elf.getInterpreter()).filter(linker -> !new File(linker).exists());
    }

    /** Whether a file is an ELF file with a section of this name, such as {@code .debug_line}. */
    public static boolean hasSection(Path program, String name) {
        return query(program, elf -> elf.firstSectionByName(name)).isPresent();
    }

    /**
     * Returns the answer to a question about a file. Empty if the answer is null, or if the file has another format, is
     * damaged, or is not readable. Starting such a file shows whether it works.
     */
    private static <T> Optional<T> query(Path program, Function<net.fornwall.jelf.ElfFile, T> question) {
        if (!Files.isRegularFile(program)) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(program)) { // so that only the headers of a large file are read
            return Optional.ofNullable(question.apply(net.fornwall.jelf.ElfFile.from(channel)));
        } catch (IOException | ElfException | IndexOutOfBoundsException | NegativeArraySizeException e) {
            return Optional.empty();
        }
    }
}
