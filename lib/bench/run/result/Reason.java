package bench.run.result;

import module java.base;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;

/**
 * How a run ended and why, in a few words: {@code valid}, {@code invalid: lost} or {@code broken}. Two runs fail for
 * the same reason if they share an anomaly, even with other values or nodes.
 *
 * @param anomalies the anomalies found, by the checkers' names; the first one counts most
 */
public record Reason(Status ending, List<String> anomalies) {

    private static final String SEPARATOR = ": ";

    public static Reason of(Map<String, Verdict> verdicts) {
        Status overall = Judge.overall(verdicts);
        Set<String> anomalies = new LinkedHashSet<>();
        verdicts.values().stream().filter(verdict -> verdict.valid() == overall)
                .flatMap(verdict -> verdict.violations().stream()).map(Violation::anomaly).forEach(anomalies::add);
        if (anomalies.remove(Violation.NOTHING_TO_JUDGE)) {
            anomalies.add(Violation.NOTHING_TO_JUDGE);
        }
        return new Reason(overall, List.copyOf(anomalies));
    }

    public static Reason valid() {
        return new Reason(Status.VALID, List.of());
    }

    /** The one with the worst ending; valid if there are none. */
    public static Reason worst(Stream<Reason> reasons) {
        return reasons.max(Comparator.comparing(Reason::ending)).orElse(valid());
    }

    /** The reason of a run that could not be finished. */
    public static Reason broken() {
        return new Reason(Status.BROKEN, List.of());
    }

    /** Parses the format of {@link #toString}. Throws an {@link IllegalArgumentException} if it is none. */
    public static Reason parse(String text) {
        // without a sign, Markdown, or the zeros of a fixed width around it
        String plain = text.replaceAll("^\\W+|[\\s\\p{Cntrl}*`.]+$", "");
        String[] parts = plain.split("\\s*:\\s*", 2);
        Status ending = Status.named(parts[0].toLowerCase(Locale.ROOT)).filter(each -> each != Status.REFUSED)
                .orElseThrow(() -> new IllegalArgumentException("a verdict is valid, invalid, unknown or broken, and "
                        + "may name anomalies, as in \"invalid: lost\""));
        return new Reason(ending, parts.length == 1 ? List.of() : List.of(parts[1].split("\\s*,\\s*")));
    }

    /** The same for people. Beside a real anomaly, it does not matter that there was nothing else to judge. */
    public Reason essential() {
        return anomalies.size() < 2 ? this : new Reason(ending,
                anomalies.stream().filter(anomaly -> !anomaly.equals(Violation.NOTHING_TO_JUDGE)).toList());
    }

    public boolean isValid() {
        return ending == Status.VALID;
    }

    /** Whether a limit of fly.io is exceeded, and no checker found anything. */
    public boolean isOnlyLimits() {
        return anomalies.equals(List.of(Judge.LIMITS));
    }

    /** Whether a run with the other reason failed for the same reason. */
    public boolean isSharedBy(Reason other) {
        return ending == other.ending
                && (anomalies.isEmpty() || other.anomalies.contains(anomalies.getFirst()));
    }

    /** The verdicts with only what shows this reason's first anomaly. */
    public Map<String, Verdict> shownBy(Map<String, Verdict> verdicts) {
        Map<String, Verdict> shown = new LinkedHashMap<>();
        verdicts.forEach((name, verdict) -> shown.put(name, new Verdict(verdict.valid(), verdict.details(),
                verdict.violations().stream()
                        .filter(violation -> anomalies.indexOf(violation.anomaly()) == 0).toList())));
        return shown;
    }

    /** Whether the actual reason fulfils this one as an expectation: all anomalies named here were found. */
    public boolean isMetBy(Reason actual) {
        Set<String> found = new TreeSet<>(String.CASE_INSENSITIVE_ORDER); // somebody may have typed the expectation
        found.addAll(actual.anomalies);
        return ending == actual.ending && found.containsAll(anomalies);
    }

    @Override
    public String toString() {
        return anomalies.isEmpty() ? ending.toString() : ending + SEPARATOR + String.join(", ", anomalies);
    }
}
