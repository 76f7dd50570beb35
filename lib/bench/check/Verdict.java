package bench.check;

import module java.base;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * A checker's verdict on a history, with the entries of Jepsen's result map. The violations say what is wrong, or why
 * the verdict is unknown; if it is valid, only what Maelstrom does not judge.
 */
public record Verdict(Status valid, Map<Keyword, Object> details, List<Violation> violations) {

    /** A history is valid if nothing is wrong with it. */
    public static Verdict of(Map<Keyword, Object> details, List<Violation> violations) {
        return new Verdict(violations.isEmpty() ? Status.VALID : Status.INVALID, details, violations);
    }

    /** The verdict on a history that cannot be judged, with the reason. */
    public static Verdict unknown(Map<Keyword, Object> details, String reason) {
        return new Verdict(Status.UNKNOWN, details, List.of(Violation.of(Violation.UNKNOWN, reason)));
    }

    /** The details, to be read by name. */
    public EdnMap fields() {
        return new EdnMap(details);
    }

    public Verdict with(List<Violation> more) {
        return new Verdict(valid, details, Stream.concat(violations.stream(), more.stream()).toList());
    }

    /** The violations in terms of the history alone, which knows processes but not nodes. */
    public List<String> complaints() {
        return violations.stream().map(Violation::describe).toList();
    }

    /** The result map for {@code results.edn}, {@code :valid?} first. */
    public Map<Keyword, Object> toMap() {
        Map<Keyword, Object> map = Keyword.map("valid?", valid.edn());
        map.putAll(details);
        return map;
    }
}
