package bench.base.io;

import module java.base;
import tools.jackson.core.JacksonException;

/**
 * Reads text that users have written or pasted, and tolerates what their tools have done to it. Editors, especially on
 * Windows, save files in UTF-16 or with a byte order mark (BOM). Web pages and mail programs turn plain spaces, dashes
 * and quotation marks into typographic ones.
 */
public final class LenientText {

    /** The encodings that a BOM can identify. UTF-32LE must precede UTF-16LE, whose BOM is a prefix of its own. */
    private static final List<Charset> CHARSETS_WITH_BOM =
            Stream.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "UTF-8").map(Charset::forName).toList();

    private static final String BOM = "\uFEFF";

    /** The line number of an error that concerns a file as a whole. */
    private static final int WHOLE_FILE = 0;

    private LenientText() {}

    /** Signals that a text cannot be read. The message names the file and the line, and says what to do. */
    public static final class Unreadable extends IllegalArgumentException {

        /**
         * @param file the file's path or name
         * @param line counted from 1, or 0 if the error concerns the whole file
         */
        public Unreadable(Object file, int line, String reason) {
            super(file + (line == WHOLE_FILE ? "" : ", line " + line) + ": " + reason);
        }

        /** Reports an error that Jackson has found in this JSON text, in simpler words than Jackson's. */
        public Unreadable(Object file, String text, JacksonException error) {
            int line = error.getLocation() == null ? WHOLE_FILE : error.getLocation().getLineNr();
            this(file, line, JsonErrorText.describe(text, error));
        }
    }

    // ---- encodings ----

    /** Reads a file, and {@linkplain #decode decodes} it. */
    public static String read(Path file) throws IOException {
        return decode(file, bytes(file));
    }

    /**
     * Returns the contents of a file.
     *
     * @throws Unreadable if the path is a folder. Java's own message, "Is a directory", does not name the path
     */
    public static byte[] bytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new Unreadable(file, WHOLE_FILE, "it is a folder");
        }
        return Files.readAllBytes(file);
    }

    /**
     * Decodes UTF-8, UTF-16, or any encoding that a BOM identifies, and returns the text without the BOM.
     *
     * @param file the file's path or name, for the error message
     * @throws Unreadable if the bytes are in an encoding that cannot be detected, such as Windows-1252
     */
    public static String decode(Object file, byte[] bytes) {
        Charset charset = detectCharset(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length + 1);
        boolean isEndOfInput = true;
        CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, isEndOfInput);
        String text = decoded.flip().toString(); // after an error, the text before the error
        if (result.isError()) {
            int line = (int) text.chars().filter(c -> c == '\n').count() + 1;
            throw new Unreadable(file, line, describeDecodingError(charset));
        }
        return withoutBom(text);
    }

    private static String describeDecodingError(Charset charset) {
        if (charset == StandardCharsets.UTF_8) {
            return "it is not in UTF-8, but in an older encoding such as Windows-1252: save it as UTF-8";
        }
        return "the text ends within a character of " + charset;
    }

    /**
     * Decodes a file that must be in UTF-8, with or without a BOM, for example because the bench appends UTF-8 to it.
     *
     * @throws Unreadable if the file has any other encoding
     */
    public static String decodeUtf8(Object file, byte[] bytes) {
        Charset charset = detectCharset(bytes);
        if (charset != StandardCharsets.UTF_8) {
            throw new Unreadable(file, WHOLE_FILE, "it is saved as " + charset + ": save it as UTF-8");
        }
        return decode(file, bytes);
    }

    /** Decodes the first bytes of any file. A binary file gives meaningless characters, but no error. */
    public static String head(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(maxBytes);
            return withoutBom(new String(head, detectCharset(head)));
        }
    }

    /**
     * Like {@link #head}, but returns "" if the file cannot be read. A program may be executable but unreadable.
     */
    public static String readHeadOrEmpty(Path file, int maxBytes) {
        try {
            return head(file, maxBytes);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns why a program that accepts only UTF-8 without a BOM cannot read this file. Empty if it can. */
    public static Optional<String> foreign(Object file, byte[] bytes) {
        try {
            decodeUtf8(file, bytes);
        } catch (Unreadable e) {
            return Optional.of(e.getMessage());
        }
        if (charsetOfBom(bytes).isEmpty()) {
            return Optional.empty();
        }
        String reason = "it is saved with a byte-order mark, an invisible character before its first line";
        return Optional.of(file + ": " + reason + ": save it as UTF-8 without BOM");
    }

    private static String withoutBom(String text) {
        return text.startsWith(BOM) ? text.substring(1) : text;
    }

    private static Charset detectCharset(byte[] bytes) {
        Optional<Charset> declared = charsetOfBom(bytes);
        if (declared.isPresent()) {
            return declared.get();
        }

        // In UTF-16, exactly one of the two bytes of an ASCII character is zero.
        boolean looksLikeUtf16 = bytes.length >= 2 && (bytes[0] == 0) != (bytes[1] == 0);
        if (!looksLikeUtf16) {
            return StandardCharsets.UTF_8;
        }
        return bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    /** Returns the encoding whose BOM the bytes begin with, if any. */
    private static Optional<Charset> charsetOfBom(byte[] bytes) {
        return CHARSETS_WITH_BOM.stream().filter(charset -> startsWith(bytes, BOM.getBytes(charset))).findFirst();
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(prefix, Arrays.copyOf(bytes, prefix.length));
    }

    // ---- single lines and arguments ----

    /**
     * Returns a line of commands or data as its author meant it: with ASCII spaces, dashes and quotation marks, and
     * without invisible characters. Text inside ASCII quotes is left unchanged.
     */
    public static String plain(String line) {
        return PastedLines.toPlain(line);
    }

    /** Returns the line without its comment, which begins with an unquoted {@code #}, {@code ;} or {@code //}. */
    public static String withoutComment(String line) {
        return PastedLines.withoutComment(line);
    }

    /** Whether a line is a horizontal rule, such as {@code ----}, which separates two parts of a file. */
    public static boolean isHorizontalRule(String line) {
        return PastedLines.isHorizontalRule(line);
    }

    /**
     * Returns a hint for the first argument that a shell has misread because of a typographic or invisible character.
     * Empty if there is no such argument.
     */
    public static Optional<String> mistyped(List<String> arguments) {
        return arguments.stream().flatMap(argument -> PasteErrors.find(argument).stream()).findFirst();
    }
}
