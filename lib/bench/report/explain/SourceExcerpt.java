package bench.report.explain;

import module java.base;
import bench.finding.Frame;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * A line of the user's program that an explanation points to, with the lines around it.
 *
 * @param text       a sentence that says what happened there, and names the file and the line
 * @param line       the number of the line that the explanation points to
 * @param firstLine  the number of the first line of {@code code}
 * @param code       the text of the line and of its neighbours
 * @param messages   the ids of the messages that were sent or handled there
 * @param operations the history's indexes of the operations that were handled there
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

    /** Returns the code with line numbers, and with {@code >} in front of the line that the excerpt points to. */
    public List<String> numberedLines() {
        int numberWidth = Integer.toString(lastLine()).length();
        String format = "%s %" + numberWidth + "d | %s";

        List<String> listing = new ArrayList<>();
        for (int number = firstLine; number <= lastLine(); number++) {
            String marker = number == line ? ">" : " ";
            listing.add(format.formatted(marker, number, code.get(number - firstLine)).stripTrailing());
        }
        return List.copyOf(listing);
    }

    /** Whether this excerpt's code includes the line that another excerpt points to. */
    public boolean showsLineOf(SourceExcerpt other) {
        return file.equals(other.file) && firstLine <= other.line && other.line <= lastLine();
    }

    private int lastLine() {
        return firstLine + code.size() - 1;
    }

    public SourceExcerpt withText(String newText) {
        return new SourceExcerpt(newText, file, line, firstLine, code, messages, operations);
    }

    /** Returns the excerpt as it is stored in a run's folder. */
    Map<Keyword, Object> toMap() {
        return Keyword.map(
                "text", text,
                "file", file,
                "line", line,
                "first-line", firstLine,
                "code", code,
                "messages", messages,
                "operations", operations);
    }

    /** Reads what {@link #toMap} has made. A missing field becomes empty or 0. */
    static SourceExcerpt fromMap(EdnMap map) {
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
