package bench.base.io;

import module java.base;
import bench.base.text.Printable;
import org.mozilla.universalchardet.UniversalDetector;
import tools.jackson.core.JacksonException;

/**
 * Reads text files as users' editors save them: in the encoding that a byte order mark (BOM) names, such as UTF-16, and
 * otherwise in UTF-8.
 *
 * <p>No encoding is guessed, because a scenario has too few letters outside ASCII for that: a guess takes "Grüße" for
 * Cyrillic, and "ç" for Thai. In a file in Windows-1252, such letters become replacement characters. They do no harm in
 * a comment, and {@link PastedLines} refuses them anywhere else.
 */
public final class LenientText {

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

        /** Reports an error that Jackson has found in a JSON file. */
        public Unreadable(Object file, JacksonException error) {
            int line = error.getLocation() == null ? WHOLE_FILE : error.getLocation().getLineNr();
            this(file, line, Printable.brief(error.getOriginalMessage()));
        }
    }

    /**
     * Reads a file, and {@linkplain #decode decodes} it.
     *
     * @throws Unreadable if the file is not text
     */
    public static String read(Path file) throws IOException {
        String text = decode(bytes(file));
        if (text.chars().limit(2).anyMatch(c -> c == 0)) {
            String reason = "it is binary, or in UTF-16 without a byte-order mark: save it as UTF-8";
            throw new Unreadable(file, WHOLE_FILE, reason);
        }
        return text;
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

    /** Returns the text without its BOM. A byte that does not fit the encoding becomes a replacement character. */
    public static String decode(byte[] bytes) {
        String encoding = Objects.requireNonNullElse(UniversalDetector.detectCharsetFromBOM(bytes), "UTF-8");
        return withoutBom(new String(bytes, Charset.forName(encoding, StandardCharsets.UTF_8)));
    }

    /** Reads a file that the bench has written, or whose format demands UTF-8. */
    public static String readUtf8(Path file) throws IOException {
        return decodeUtf8(file, bytes(file));
    }

    /**
     * Decodes a file that must be in UTF-8, with or without a BOM, for example because the bench appends UTF-8 to it.
     *
     * @throws Unreadable if the bytes are not UTF-8
     */
    public static String decodeUtf8(Object file, byte[] bytes) {
        try {
            return withoutBom(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            throw new Unreadable(file, WHOLE_FILE, "it is not in UTF-8: save it as UTF-8");
        }
    }

    /** Decodes the first bytes of any file as UTF-8. A binary file gives replacement characters, but no error. */
    public static String head(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return withoutBom(new String(in.readNBytes(maxBytes), StandardCharsets.UTF_8));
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

    private static String withoutBom(String text) {
        return text.startsWith(BOM) ? text.substring(1) : text;
    }
}
