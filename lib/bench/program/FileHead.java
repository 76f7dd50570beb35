package bench.program;

import module java.base;

/**
 * The first bytes of a file, which show how an operating system would start the file: as a script with a shebang line
 * such as {@code #!/bin/sh}, or as a native binary.
 *
 * @param text one character per byte (ISO 8859-1), because the file need not be text; empty if it cannot be read
 */
public record FileHead(String text) {

    /** Enough for a usual shebang line, and for the header fields that identify a native binary. */
    private static final int MAX_BYTES = 200;

    /** Matches a shebang line with an absolute path, such as {@code #!/usr/bin/python3}. */
    private static final Pattern ABSOLUTE_SHEBANG = Pattern.compile("#! *(?<interpreter>/[^\\s\0]+)");

    /** Matches a shebang line that searches the PATH, such as {@code #!/usr/bin/env -S deno run}. */
    private static final Pattern ENV_SHEBANG =
            Pattern.compile("\\A#! *\\S*/env +(?:-S +)?(?<interpreter>\\w[\\w.+-]*)\\s");

    /** Matches any shebang line, with or without a UTF-8 byte order mark (BOM). The command excludes {@code env}. */
    private static final Pattern SHEBANG =
            Pattern.compile("\\A(?:\u00EF\u00BB\u00BF)?#! *(?:\\S*/env +(?:-S +)?)?(?<command>[^\r\n]+)");

    /** Matches a shebang line, or a first line for the shell, such as {@code //usr/bin/env go run "$0" "$@"; exit}. */
    private static final Pattern SELF_STARTING = Pattern.compile("(?s)(#!|/{2,3}(usr/)?bin/|[^\n]*\\bexec\\b).*");

    /** Matches a BOM of UTF-8, UTF-16LE or UTF-16BE in front of {@code #} or {@code /}. */
    private static final Pattern BOM_BEFORE_FIRST_LINE =
            Pattern.compile("(?s)(\u00EF\u00BB\u00BF|\u00FF\u00FE|\u00FE\u00FF\0)[#/].*");

    // The magic numbers with which native binaries begin.
    private static final String ELF_MAGIC = "\u007FELF";
    private static final String WINDOWS_MAGIC = "MZ";
    private static final String MACH_O_MAGIC = "\u00CF\u00FA\u00ED\u00FE";

    /** The offset of the field {@code e_machine} in an ELF header; see elf(5). */
    private static final int ELF_MACHINE_OFFSET = 18;

    /** Maps two values of {@code e_machine}, EM_X86_64 and EM_AARCH64, to the names that Java uses. */
    private static final Map<Character, String> ELF_PROCESSORS = Map.of('\u003E', "amd64", '\u00B7', "aarch64");

    public static FileHead of(Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            char[] buffer = new char[MAX_BYTES];
            int length = Math.max(0, reader.read(buffer)); // read returns -1 for an empty file
            return new FileHead(new String(buffer, 0, length));
        } catch (IOException e) {
            return new FileHead(""); // a program may be executable and not readable
        }
    }

    boolean startsWithShebang() {
        return text.startsWith("#!");
    }

    /** Whether the file has a shebang line, even one that does not work, because it is empty or follows a BOM. */
    public boolean hasShebang() {
        return startsWithShebang() || shebangCommand().isPresent();
    }

    /** Whether the first line starts an interpreter, either as a shebang line or as a command for the shell. */
    boolean isSelfStartingScript() {
        return SELF_STARTING.matcher(text).matches();
    }

    /** Whether a BOM precedes the line that starts the interpreter, so that the system does not recognize the line. */
    boolean hasBomBeforeFirstLine() {
        return BOM_BEFORE_FIRST_LINE.matcher(text).matches();
    }

    /** Returns the interpreter and its options from any shebang line, even one behind a UTF-8 BOM. */
    public Optional<List<String>> shebangCommand() {
        Matcher shebang = SHEBANG.matcher(text);
        if (!shebang.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(List.of(shebang.group("command").strip().split("\\s+")));
    }

    /** Whether the shebang line names a shell, as {@code #!/bin/sh} and {@code #!/usr/bin/env bash} do. */
    public boolean isShellScript() {
        return shebangCommand().orElse(List.of()).stream().anyMatch(ShellWords::isShell);
    }

    /** Returns {@code /usr/bin/python3} for {@code #!/usr/bin/python3}, or empty without such a line. */
    Optional<Path> absoluteInterpreter() {
        Matcher shebang = ABSOLUTE_SHEBANG.matcher(text);
        return shebang.lookingAt() ? Optional.of(Path.of(shebang.group("interpreter"))) : Optional.empty();
    }

    /** Returns {@code python3} for {@code #!/usr/bin/env python3}, or empty without such a line. */
    Optional<String> envInterpreter() {
        Matcher shebang = ENV_SHEBANG.matcher(text);
        return shebang.lookingAt() ? Optional.of(shebang.group("interpreter")) : Optional.empty();
    }

    /** Whether the file is a native binary for any operating system. */
    boolean isNative() {
        return targetSystem().isPresent();
    }

    /** Returns the operating system for which a native binary was built, or empty for any other file. */
    Optional<String> targetSystem() {
        if (text.startsWith(ELF_MAGIC)) {
            return Optional.of("Linux");
        }
        if (text.startsWith(WINDOWS_MAGIC)) {
            return Optional.of("Windows");
        }
        if (text.startsWith(MACH_O_MAGIC)) {
            return Optional.of("macOS");
        }
        return Optional.empty();
    }

    /** Returns "amd64" or "aarch64" for a Linux binary. Empty for other processors, systems and files. */
    Optional<String> targetProcessor() {
        if (!text.startsWith(ELF_MAGIC) || text.length() <= ELF_MACHINE_OFFSET) {
            return Optional.empty();
        }
        return Optional.ofNullable(ELF_PROCESSORS.get(text.charAt(ELF_MACHINE_OFFSET)));
    }
}
