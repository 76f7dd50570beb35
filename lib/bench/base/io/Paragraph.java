package bench.base.io;

import module java.base;

/**
 * An entry in one of the bench's own tables of text, such as {@code findings.txt}. Empty lines separate the entries,
 * and a line that begins with {@code #} is a comment.
 */
public record Paragraph(List<String> lines) {

    /** The entries of a {@link Resource}, in order. */
    public static List<Paragraph> read(String resource) {
        return parse(Resource.text(resource));
    }

    /** A line that is indented by four spaces continues the line above. */
    public static List<Paragraph> parse(String text) {
        return Stream.of(text.replace("\r\n", "\n").replace("\n    ", " ").split("\n\n+"))
                .map(paragraph -> paragraph.lines().filter(line -> !line.startsWith("#")).toList())
                .filter(lines -> !lines.isEmpty())
                .map(Paragraph::new)
                .toList();
    }

    /** The lines that are not indented. */
    public List<String> headings() {
        return lines.stream().filter(line -> !line.startsWith(" ")).toList();
    }

    /** The indented lines, without their indentation. */
    public List<String> body() {
        return lines.stream().filter(line -> line.startsWith(" ")).map(String::strip).toList();
    }
}
