package bench.report.explain;

import module java.base;
import bench.base.io.Paragraph;
import bench.check.Anomaly;

/**
 * The advice below an explanation. Callers ask for an entry of {@code hints.txt} only if the run proves its premise.
 * Otherwise an explanation ends with the rule that was broken: see {@link Anomaly#hint}.
 *
 * @param name the name of its entry; empty for any other advice, and for that of a stored run
 */
public record Hint(Optional<String> name, List<String> lines) {

    private static final Map<String, String> TEXTS = Paragraph.read("bench/report/explain/hints.txt").stream()
            .collect(Collectors.toMap(entry -> entry.headings().getFirst().split(":")[0],
                    entry -> String.join("\n", entry.body())));

    /** The entry with this name, with these values in it. */
    public static Hint named(String name, Object... values) {
        return new Hint(Optional.of(name), TEXTS.get(name).formatted(values).lines().map(String::strip).toList());
    }

    public static Hint of(List<String> lines) {
        return new Hint(Optional.empty(), lines);
    }

    Hint and(List<String> more) {
        return new Hint(name, Stream.concat(lines.stream(), more.stream()).toList());
    }

    public boolean is(String entry) {
        return name.equals(Optional.of(entry));
    }
}
