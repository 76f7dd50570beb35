package bench.base.io;

import module java.base;

/**
 * One entry of a text table that is part of the bench, such as {@code findings.txt}. Empty lines separate the entries:
 *
 * <pre>
 * # A comment.
 * A heading, which is not indented.
 *   A line of the body. If it is too long,
 *     it continues on a line that is indented by four spaces.
 *
 * The heading of the next entry.
 * </pre>
 *
 * @param lines the entry's lines, without comments, and with continued lines joined
 */
public record Paragraph(List<String> lines) {

    /** A line break with this indentation continues the line above. */
    private static final String CONTINUATION = "\n    ";

    /** Returns the entries of a {@link Resource}, in order. */
    public static List<Paragraph> read(String resource) {
        return parse(Resource.text(resource));
    }

    /** Returns the entries of a text, in order. An entry that has only comments is left out. */
    public static List<Paragraph> parse(String text) {
        String joined = text.replace("\r\n", "\n").replace(CONTINUATION, " ");
        return Stream.of(joined.split("\n\n+"))
                .map(Paragraph::linesWithoutComments)
                .filter(lines -> !lines.isEmpty())
                .map(Paragraph::new)
                .toList();
    }

    private static List<String> linesWithoutComments(String entry) {
        return entry.lines().filter(line -> !line.startsWith("#")).toList();
    }

    /** Returns the lines that are not indented. */
    public List<String> headings() {
        return lines.stream().filter(line -> !line.startsWith(" ")).toList();
    }

    /** Returns the indented lines, without their indentation. */
    public List<String> body() {
        return lines.stream().filter(line -> line.startsWith(" ")).map(String::strip).toList();
    }
}
