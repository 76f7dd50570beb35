package bench.report.explain;

import module java.base;
import bench.base.io.Resource;
import bench.check.Anomaly;

/**
 * The advice below an explanation. Callers ask for an entry of {@code hints.txt} only if the run proves its premise.
 * Otherwise an explanation ends with the rule that was broken: see {@link Anomaly#hint}.
 *
 * @param name the name of its entry; empty for any other advice, and for that of a stored run
 */
public record Hint(Optional<String> name, List<String> lines) {

    private static final Map<String, String> TEXTS = Stream.of(Resource.text("bench/report/explain/hints.txt")
                    .split("\n\n")).skip(1).map(entry -> entry.replace("\n    ", " ").split(":.*\n", 2))
            .collect(Collectors.toMap(nameAndText -> nameAndText[0], nameAndText -> nameAndText[1]));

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
