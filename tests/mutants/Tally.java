import module java.base;

/** What became of the mutants of one target. */
final class Tally {

    static final String HEAD = """
            | target | mutants | detected by runs | by tests | equivalent | survived | share |
            | --- | --- | --- | --- | --- | --- | --- |""";

    /** In a verdict that only the clock has given. It is PIT's word. */
    static final String TIMED_OUT = "TIMED_OUT";

    private final String target;
    private final List<String> survivors = new ArrayList<>();
    private final List<String> mistaken = new ArrayList<>();
    private final Map<String, Misses> missesByFile = new TreeMap<>();
    private int mutants;
    private int byRuns;
    private int byTests;
    private int equivalent;

    private record Misses(List<String> certain, List<String> undecided) {
    }

    Tally(String target) {
        this.target = target;
    }

    /**
     * Counts a mutant, and says in a line what became of it.
     *
     * @param reason  why it is said to be equivalent; empty if nobody says so
     * @param byRun   which run of a challenge convicted it; empty if none did
     * @param byTest  which test did
     */
    String count(Mutant mutant, Optional<String> reason, Optional<String> byRun, Optional<String> byTest) {
        mutants++;
        Optional<String> verdict = byRun.or(() -> byTest);
        noteMiss(mutant, reason.isPresent(), verdict);
        if (verdict.isEmpty() && reason.isPresent()) {
            equivalent++;
            return "equivalent: " + mutant;
        } else if (verdict.isEmpty()) {
            survivors.add("survived: " + mutant);
            return survivors.getLast();
        }
        byRuns += byRun.isPresent() ? 1 : 0;
        byTests += byRun.isPresent() ? 0 : 1;
        reason.ifPresent(text -> mistaken.add("not equivalent: " + mutant + ", detected by " + verdict.get()));
        return "detected: " + mutant + ", by " + verdict.get();
    }

    private void noteMiss(Mutant mutant, boolean isEquivalent, Optional<String> verdict) {
        Misses misses = missesByFile.computeIfAbsent(mutant.file(),
                _ -> new Misses(new ArrayList<>(), new ArrayList<>()));
        boolean hasTimedOut = verdict.isPresent() && verdict.get().contains(TIMED_OUT);
        if (isEquivalent) {
            if (verdict.isPresent() && !hasTimedOut) {
                misses.certain.add("fails, but is listed as equivalent: " + mutant.name());
            }
        } else if (verdict.isEmpty() || hasTimedOut) {
            (hasTimedOut ? misses.undecided : misses.certain).add("fails no check: " + mutant.name());
        }
    }

    /**
     * Each source file is a subject, so that a part of a package can be measured.
     *
     * @param group tells files of the same name apart, such as their package
     */
    void addTo(Baseline baseline, String group) throws IOException {
        for (Map.Entry<String, Misses> file : missesByFile.entrySet()) {
            baseline.add(group + ", " + file.getKey(), file.getValue().certain, file.getValue().undecided);
        }
    }

    /** A mutant that is said to be equivalent is not there any more. */
    void noteUnused(String key) {
        mistaken.add("no such mutant: " + key.replace("\n", " in "));
    }

    /** The mutants that survived or that are wrongly said to be equivalent. */
    List<String> complaints() {
        List<String> complaints = new ArrayList<>(survivors);
        complaints.addAll(mistaken);
        return complaints;
    }

    /** A row of the table. The share is that of the mutants that are not equivalent. */
    String row() {
        int convicted = byRuns + byTests;
        int others = mutants - equivalent;
        return "| %s | %d | %d | %d | %d | %d | %.0f %% |".formatted(target, mutants, byRuns, byTests, equivalent,
                survivors.size(), others == 0 ? 100.0 : 100.0 * convicted / others);
    }
}
