package bench.run.log;

import module java.base;
import bench.check.Phrases;

/** Picks the few lines of the nodes' logs that an explanation quotes. */
public final class LogExcerpt {

    private static final int MAX_QUOTED = 2;

    /** Bounds the memory that a node can fill by logging: later lines are not searched. */
    private static final int MAX_KEPT = 10_000;
    private static final int MAX_CHARACTERS = 300;

    private static final Pattern ERROR = Pattern.compile(
            "(?i)error|\\berr\\b|\\bfail|exception|\\bfatal|\\bcannot|\\bcan't|\\bcould(?: not|n't)|\\bunable to");

    /** Maelstrom's libraries log each message, which the journal has, too. */
    private static final Pattern ECHO = Pattern.compile("(?i)[^{]*\\b(?:received|sent|sending|recv|got)\\b:? *\\{.*");

    /** @param isRelated whether it is known to be about a failed request */
    public record Line(long nanos, String node, String text, boolean isRelated) { }

    private final List<Line> lines = new ArrayList<>();

    void note(long nanos, String node, String text, boolean isRelated) {
        if (lines.size() < MAX_KEPT && !text.isBlank()) {
            lines.add(new Line(nanos, node, text.substring(0, Math.min(text.length(), MAX_CHARACTERS)), isRelated));
        }
    }

    void clear() {
        lines.clear();
    }

    /** The first different lines that report an error. */
    public List<Line> errors() {
        return first(line -> ERROR.matcher(line.text).find());
    }

    /** The first different lines from this moment on, whatever they say. */
    public List<Line> since(long nanos) {
        return first(line -> line.nanos >= nanos);
    }

    private List<Line> first(Predicate<Line> wanted) {
        Set<String> seen = new HashSet<>();
        return lines.stream().filter(wanted).filter(line -> !ECHO.matcher(line.text).matches())
                .filter(line -> seen.add(Phrases.withoutValues(line.text))).limit(MAX_QUOTED).toList();
    }
}
