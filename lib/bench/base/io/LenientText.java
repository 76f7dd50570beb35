package bench.base.io;

import module java.base;
import bench.base.text.Printable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Reads the texts that people bring. They come from editors, Windows, web pages and mail, which save other encodings
 * and line ends, and turn plain blanks, dashes and quotation marks into typographic ones.
 */
public final class LenientText {

    /** Those that a byte-order mark can name. The mark of the third is also the beginning of that of the first. */
    private static final List<Charset> CHARSETS =
            Stream.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "UTF-8").map(Charset::forName).toList();

    private static final String MARK = "\uFEFF";

    private static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uFE58\uFE63\uFF0D";
    private static final String SINGLE_QUOTES = "\u2018\u2019\u201A\u201B\u2039\u203A\uFF07";
    private static final String DOUBLE_QUOTES = "\u201C\u201D\u201E\u201F\u00AB\u00BB\uFF02";

    /** Some dashes; the last group is what they stand in front of. */
    private static final Pattern DASHED =
            Pattern.compile("(?<!\\S)[-%1$s]*[%1$s][-%1$s]*(?=(\\S{0,2}))".formatted(DASHES));

    private static final Pattern RULE =
            Pattern.compile("\\s*([-=_*]{3,}|[-%1$s]*[%1$s][-%1$s]*)\\s*".formatted(DASHES));

    /** Up to the end of the line if it is not closed. */
    private static final String QUOTED = "'[^']*'?|\"[^\"\\\\]*(?:\\\\.[^\"\\\\]*)*\"?";

    private static final Pattern QUOTED_OR_NOT =
            Pattern.compile(QUOTED + "|[%1$s][^%1$s]*[%1$s]?|[^'\"%1$s]+".formatted(SINGLE_QUOTES + DOUBLE_QUOTES));
    private static final Pattern QUOTED_OR_COMMENT = Pattern.compile(QUOTED + "|(?<!\\S)(?:#(?![0-9{#_])|;|//)");

    /** What belongs in a place of a text in JSON, by a part of what its parser says. It never says two of them. */
    private static final Map<String, String> BELONGS =
            Map.of(
                    "comma to",
                    "a comma or a closing bracket",
                    "colon to",
                    "a colon",
                    "start property name",
                    "a name in double quotes",
                    "for Array",
                    "a closing ]",
                    "for Object",
                    "a closing }",
                    "no open",
                    "nothing more",
                    "unquoted character",
                    "a closing \"",
                    "in property name",
                    "a closing \"",
                    "closing quote",
                    "a closing \"",
                    "character escape",
                    "a second backslash");

    private LenientText() {}

    /** A text that cannot be read. The message names the file and the line, and says what to do. */
    public static final class Unreadable extends IllegalArgumentException {

        /** @param line from 1; 0 if it is about the whole file */
        public Unreadable(Object file, int line, String reason) {
            super(file + (line == 0 ? "" : ", line " + line) + ": " + reason);
        }

        /** What a parser of JSON stumbled over in a text, in other words than its own. */
        public Unreadable(Object file, String text, JacksonException mistake) {
            this(file, mistake.getLocation().getLineNr(), inJson(text, mistake));
        }
    }

    /** What stands in a text, and what belongs there. */
    private static String inJson(String text, JacksonException mistake) {
        if (!(mistake instanceof StreamReadException)) {
            return "it is JSON, but not what maelstrom writes"
                    + mistake.getPath().stream()
                            .map(JacksonException.Reference::getPropertyName)
                            .filter(Objects::nonNull)
                            .reduce((_, last) -> last)
                            .map(name -> ": look at \"" + name + "\"")
                            .orElse("");
        }
        String belongs =
                BELONGS.entrySet().stream()
                        .filter(each -> mistake.getOriginalMessage().contains(each.getKey()))
                        .findFirst()
                        .map(Map.Entry::getValue)
                        .orElse("a value, such as a quoted string,");
        int at = Math.clamp(mistake.getLocation().getCharOffset(), 0, text.length());
        String there = text.substring(at).lines().findFirst().orElse("").strip();
        return (mistake instanceof UnexpectedEndOfInputException
                        ? "the text ends"
                        : there.isEmpty() ? "the line ends" : "found " + Printable.brief(there))
                + " where "
                + belongs
                + " is expected";
    }

    /** @throws Unreadable if the text is in an encoding that does not say which one it is */
    public static String read(Path file) throws IOException {
        return decode(file, bytes(file));
    }

    /** @throws Unreadable if it is a folder, of which Java says only that something is one */
    public static byte[] bytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new Unreadable(file, 0, "it is a folder");
        }
        return Files.readAllBytes(file);
    }

    /** The text in UTF-8, or in the encoding that a byte-order mark names, or that zeros in every second byte show. */
    public static String decode(Object file, byte[] bytes) {
        Charset charset = charset(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = charset.newDecoder().decode(in, out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            String cause =
                    charset != StandardCharsets.UTF_8
                            ? "the text ends within a character of " + charset
                            : "it is not in UTF-8, but in an older encoding such as Windows-1252: save it as UTF-8";
            throw new Unreadable(file, (int) text.chars().filter(c -> c == '\n').count() + 1, cause);
        }
        return withoutMark(text);
    }

    /** The text of a file to which somebody appends in UTF-8, and which must be in UTF-8. */
    public static String decodeUtf8(Object file, byte[] bytes) {
        Charset charset = charset(bytes);
        if (charset != StandardCharsets.UTF_8) {
            throw new Unreadable(file, 0, "it is saved as " + charset + ": save it as UTF-8");
        }
        return decode(file, bytes);
    }

    /** The text at the beginning of a file of any kind, also of a program. What is no text there makes no sense. */
    public static String head(Path file, int bytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(bytes);
            return withoutMark(new String(head, charset(head)));
        }
    }

    /** The {@link #head} of a file, or "" if it cannot be read: a program may be executable and not readable. */
    public static String headOrEmpty(Path file, int bytes) {
        try {
            return head(file, bytes);
        } catch (IOException e) {
            return "";
        }
    }

    private static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    private static Charset charset(byte[] bytes) {
        return mark(bytes)
                .orElseGet(() ->
                        bytes.length < 2 || (bytes[0] == 0) == (bytes[1] == 0)
                                ? StandardCharsets.UTF_8
                                : bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }

    private static Optional<Charset> mark(byte[] bytes) {
        return CHARSETS.stream()
                .filter(charset -> {
                    byte[] mark = MARK.getBytes(charset);
                    return bytes.length >= mark.length && Arrays.equals(mark, Arrays.copyOf(bytes, mark.length));
                })
                .findFirst();
    }

    /** Why a program that knows only UTF-8 without a byte-order mark cannot read this; empty if it can. */
    public static Optional<String> foreign(Object file, byte[] bytes) {
        try {
            decodeUtf8(file, bytes);
        } catch (Unreadable e) {
            return Optional.of(e.getMessage());
        }
        return mark(bytes)
                .map(_ ->
                        file
                                + ": it is saved with a byte-order mark, an invisible character before its "
                                + "first line: save it as UTF-8 without BOM");
    }

    /**
     * A line of commands or data as its author meant it: with plain blanks, dashes and quotation marks, and without
     * characters that nobody sees. What stands in plain quotes stays as it is.
     */
    public static String plain(String line) {
        if (line.chars().allMatch(c -> c < 0x80)) {
            return line;
        } else if (RULE.matcher(line).matches()) {
            return "----";
        }
        return QUOTED_OR_NOT.matcher(line).replaceAll(part -> Matcher.quoteReplacement(meant(part.group())));
    }

    private static String meant(String part) {
        if (part.startsWith("'") || part.startsWith("\"")) {
            return part;
        }
        String quoted = part.replaceAll("[" + SINGLE_QUOTES + "]", "'").replaceAll("[" + DOUBLE_QUOTES + "]", "\"");
        return quoted.equals(part) ? dashed(part) : quoted;
    }

    /** Text outside of quotes with plain blanks and dashes. In front of a word, one typographic dash was often two. */
    private static String dashed(String text) {
        StringBuilder visible = new StringBuilder();
        text.chars()
                .filter(c -> Character.getType(c) != Character.FORMAT)
                .forEach(c -> visible.append(Character.isSpaceChar(c) || Character.isWhitespace(c) ? ' ' : (char) c));
        String words =
                DASHED.matcher(visible.toString().replace("\u2192", "->"))
                        .replaceAll(dashes -> dashes.group(1).matches("|\\p{L}[\\p{L}-].*") ? "--" : "-");
        return words.replaceAll("[" + DASHES + "]", "-");
    }

    /** A line without the comment that begins with {@code #}, {@code ;} or {@code //} behind a blank. */
    public static String withoutComment(String line) {
        return QUOTED_OR_COMMENT
                .matcher(line)
                .results()
                .filter(part -> !part.group().startsWith("'") && !part.group().startsWith("\""))
                .findFirst()
                .map(comment -> line.substring(0, comment.start()).stripTrailing())
                .orElse(line);
    }

    /** Why a shell has misread one of these words: a typographic dash, or a character that nobody sees. */
    public static Optional<String> mistyped(List<String> words) {
        return words.stream().flatMap(word -> mistyped(word).stream()).findFirst();
    }

    private static Optional<String> mistyped(String word) {
        String plain = plain(word);
        String seen = "'" + plain.strip() + "'";
        if (plain.isBlank()) {
            return word.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            "One argument is only a space: is there a space "
                                    + "after the backslash at the end of a line? Delete it");
        } else if (word.matches("-*[" + DASHES + "].*")) {
            return Optional.of("'" + word + "' begins with a typographic dash, as on web pages: type " + plain);
        }
        if (word.matches("[%1$s].*|.*[%1$s]".formatted(SINGLE_QUOTES + DOUBLE_QUOTES))) {
            return Optional.of(
                    "'" + word + "' has a typographic quotation mark, as on web pages: type ' on both " + "sides");
        }
        if (word.indexOf('\r') >= 0) {
            return Optional.of(
                    seen
                            + " ends with a carriage return, because its file has Windows line endings: "
                            + "save it with Unix line endings");
        }
        return word.chars()
                .filter(c -> c != ' ' && Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT)
                .mapToObj(c ->
                        seen
                                + " has a "
                                + Character.getName(c).toLowerCase(Locale.ROOT)
                                + " in it, which a "
                                + "shell treats as a letter: "
                                + (Character.isSpaceChar(c) ? "type a plain space" : "delete it"))
                .findFirst();
    }

    /** Whether a line consists of dashes and separates two parts. */
    public static boolean isRule(String line) {
        return RULE.matcher(line).matches();
    }
}
