package bench.report.explain;

import module java.base;
import bench.finding.Frame;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * A line of the user's program that an explanation points to, with the lines around it.
 *
 * @param text       a sentence that says what happened there, and names file and line
 * @param firstLine  the number of the first line of {@code code}
 * @param messages   the messages that were sent or handled there
 * @param operations the operations that were handled there
 */
public record SourceExcerpt(
        String text,
        String file,
        int line,
        int firstLine,
        List<String> code,
        List<Long> messages,
        List<Integer> operations) {

    public Frame frame() {
        return new Frame(file, line);
    }

    /** The code with line numbers, and with {@code >} in front of the line that is meant. */
    public List<String> listing() {
        String format = "%s %" + Integer.toString(firstLine + code.size() - 1).length() + "d | %s";
        return IntStream.range(0, code.size())
                .mapToObj(i ->
                        format.formatted(firstLine + i == line ? ">" : " ", firstLine + i, code.get(i)).stripTrailing())
                .toList();
    }

    /** Whether the line that another excerpt points to is among these. */
    public boolean showsLineOf(SourceExcerpt other) {
        return file.equals(other.file) && other.line >= firstLine && other.line < firstLine + code.size();
    }

    public SourceExcerpt withText(String other) {
        return new SourceExcerpt(other, file, line, firstLine, code, messages, operations);
    }

    Map<Keyword, Object> toMap() {
        return Keyword.map(
                "text",
                text,
                "file",
                file,
                "line",
                line,
                "first-line",
                firstLine,
                "code",
                code,
                "messages",
                messages,
                "operations",
                operations);
    }

    static SourceExcerpt of(EdnMap map) {
        return new SourceExcerpt(
                map.get("text", String.class).orElse(""),
                map.get("file", String.class).orElse(""),
                map.get("line", Long.class).orElse(0L).intValue(),
                map.get("first-line", Long.class).orElse(0L).intValue(),
                map.list("code", String.class),
                map.list("messages", Long.class),
                map.list("operations", Long.class).stream().map(Long::intValue).toList());
    }
}
