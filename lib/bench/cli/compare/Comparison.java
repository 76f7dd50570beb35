package bench.cli.compare;

import module java.base;
import bench.check.Anomaly;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.run.result.Figures;

/**
 * One node, judged by Maelstrom and by the bench.
 *
 * @param node        what runs, as the user knows it
 * @param options     those of the test
 * @param judge       a run on the real Maelstrom
 * @param sameHistory the bench's checkers on the history of that run; null if it left none
 * @param engine      the bench's engine
 * @param runs        runs on that engine, each with a seed of its own
 * @param replays     runs on that engine with the operations and partitions of Maelstrom's run, at the same times; none
 *                    if the engine cannot do that
 * @param date        the day of the comparison
 * @param load        the load average of the machine during Maelstrom's run; negative if unknown
 */
public record Comparison(String node, String options, Judgement judge, Judgement sameHistory, String engine,
                         List<Judgement> runs, List<Judgement> replays, String date, double load) {

    /** How far a figure may be off, as a share. */
    private static final double MESSAGES = 0.10;
    private static final double LATENCY = 0.15;

    /** Threads of a real machine wake up late: a latency that differs by less than this is the same. */
    private static final double LATENCY_MILLIS = 10;

    public Comparison {
        replays = replays == null ? List.of() : replays; // rows of earlier versions have none
    }

    /** Whether Maelstrom could run this test: it refuses faults that it does not know. */
    public boolean hasRun() {
        return judge.verdict() != Status.REFUSED;
    }

    /**
     * What one side says and the other never says, a line each. Maelstrom's run is one of many possible ones, because
     * chance decides when partitions begin and which messages they meet. So its verdict needs to be the verdict of at
     * least one run of the bench. Its figures need to be near those of the replays, which meet the same partitions.
     */
    public List<String> disagreements() {
        List<String> lines = new ArrayList<>();
        if (!hasRun()) {
            return lines;
        }
        if (sameHistory != null && !judge.agreesWith(sameHistory)) {
            lines.add("for the same history, Maelstrom says %s and the bench %s".formatted(judge, sameHistory));
        }
        if (runs.stream().noneMatch(run -> run.verdict() == judge.verdict())) {
            lines.add("Maelstrom says %s, and %s %s".formatted(judge, engine, verdicts(runs)));
        } else {
            anomalies(lines);
        }
        if (judge.isValid()) {
            figure(lines, "msgs-per-op", Figures::msgsPerOp, MESSAGES, 0);
            figure(lines, "the median latency", Figures::medianMillis, LATENCY, LATENCY_MILLIS);
            figure(lines, "the maximum latency", Figures::maxMillis, LATENCY, LATENCY_MILLIS);
        }
        return lines;
    }

    public boolean isAgreed() {
        return disagreements().isEmpty();
    }

    /** Anomalies that all runs of one side have, and no run of the other. */
    private void anomalies(List<String> lines) {
        Set<String> never = new TreeSet<>(judge.anomalies());
        runs.forEach(run -> never.removeAll(run.anomalies()));
        Set<String> always = new TreeSet<>(runs.getFirst().anomalies());
        runs.forEach(run -> always.retainAll(run.anomalies()));
        always.removeAll(judge.anomalies());
        if (!never.isEmpty()) {
            lines.add("only Maelstrom found " + String.join(", ", never));
        }
        if (!always.isEmpty()) {
            lines.add("only %s found %s".formatted(engine, String.join(", ", always)));
        }
    }

    private void figure(List<String> lines, String name, Function<Figures, Double> figure, double tolerance,
                        double least) {
        Double theirs = figure.apply(judge.figures());
        SortedSet<Double> ours = new TreeSet<>(values(measured(), figure, Judgement::isValid));
        if (theirs == null || ours.isEmpty()) {
            return;
        }
        boolean tooSmall = theirs < ours.first() * (1 - tolerance) - least;
        boolean tooLarge = theirs > ours.last() * (1 + tolerance) + least;
        if (tooSmall || tooLarge) {
            lines.add("%s is %s on Maelstrom, and %s to %s on %s".formatted(name, Figures.digits(theirs),
                    Figures.digits(ours.first()), Figures.digits(ours.last()), engine));
        }
    }

    /** The runs whose figures are compared. */
    private List<Judgement> measured() {
        return replays.isEmpty() ? runs : replays;
    }

    /** The median of a figure over the bench's runs that are compared; null if they have none. */
    public Double median(Function<Figures, Double> figure) {
        List<Double> values = values(measured(), figure, _ -> true);
        return values.isEmpty() ? null : values.get((values.size() - 1) / 2);
    }

    private static List<Double> values(List<Judgement> runs, Function<Figures, Double> figure,
                                       Predicate<Judgement> which) {
        return runs.stream().filter(which).map(run -> figure.apply(run.figures())).filter(Objects::nonNull).sorted()
                .toList();
    }

    /** How often each verdict and anomaly came up, such as {@code invalid 17, valid 3: lost 17}. */
    public static String verdicts(List<Judgement> runs) {
        String anomalies = counts(runs, Judgement::anomalies);
        return counts(runs, run -> Set.of(run.verdict().toString())) + (anomalies.isEmpty() ? "" : ": " + anomalies);
    }

    /** What only the bench looks for, and how often it found that, such as {@code replicas 20}. */
    public String beyond() {
        return counts(runs, Judgement::beyond);
    }

    private static String counts(List<Judgement> runs, Function<Judgement, Set<String>> names) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        runs.forEach(run -> names.apply(run).forEach(name -> counts.merge(name, 1, Integer::sum)));
        return counts.entrySet().stream().map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }

    /** How Maelstrom or the bench judged a run. What only the bench looks for does not count for the verdict. */
    public record Judgement(Status verdict, SortedSet<String> anomalies, SortedSet<String> beyond, Figures figures) {

        /** What both judge. The rest of Maelstrom's results is about plots, and the rest of ours goes beyond it. */
        private static final List<String> CHECKERS = List.of("stats", "availability", "workload");

        /** What only the bench looks for. Limits are left out: both engines are held against them in the same way. */
        private static final List<String> BEYOND = List.of("replicas", "causality");

        /** The judgement of a run whose {@code results.edn} has these entries. */
        public static Judgement of(EdnMap results) {
            Status verdict = CHECKERS.stream()
                    .map(checker -> Status.of(results.child(checker)))
                    .reduce(Status.VALID, Status::and);
            return new Judgement(verdict, anomalies(CHECKERS, results), anomalies(BEYOND, results),
                    Figures.of(results));
        }

        /** The judgement of a run that was refused, or broke. */
        public static Judgement withoutResults(Status verdict) {
            return new Judgement(verdict, new TreeSet<>(), new TreeSet<>(), Figures.NONE);
        }

        private static SortedSet<String> anomalies(List<String> checkers, EdnMap results) {
            SortedSet<String> anomalies = new TreeSet<>();
            checkers.forEach(checker -> anomalies.addAll(Anomaly.namesIn(checker, results.child(checker))));
            return anomalies;
        }

        boolean isValid() {
            return verdict == Status.VALID;
        }

        /** Whether both found the same on the same history. */
        boolean agreesWith(Judgement other) {
            return verdict == other.verdict && anomalies.equals(other.anomalies);
        }

        /** Such as {@code invalid: lost}. */
        @Override
        public String toString() {
            return anomalies.isEmpty() ? verdict.toString() : verdict + ": " + String.join(", ", anomalies);
        }
    }
}
