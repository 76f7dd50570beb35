package bench.check.elle;

import module java.base;
import bench.check.Anomaly;
import bench.check.MissedWrite;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.elle.CycleSearch.Level;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;

/** Collects the anomalies of one history, with a few examples of each, and draws the verdict from them. */
final class Findings {

    /** The most examples kept of one anomaly; a broken store may show it thousands of times. */
    private static final int MAX_EXAMPLES = 5;

    /** One case: its entry in Elle's results, and how these operations prove it, without the anomaly's name. */
    record Example(Map<Keyword, Object> facts, List<Op> operations, Violation.Proof proof) {

        /** Takes the facts as alternating names and values. */
        static Example of(List<Op> operations, Violation.Proof proof, Object... namesAndValues) {
            return new Example(Keyword.map(namesAndValues), operations, proof);
        }

        /** An example whose claim needs no further proof. It calls these transactions T1, T2 and so on. */
        static Example of(List<Txn> txns, String claim, Object... namesAndValues) {
            return of(txns.stream().map(Txn::completion).toList(), clients -> {
                List<String> lines = new ArrayList<>(List.of(claim + "."));
                txns.stream().filter(_ -> !clients.areTraced())
                        .forEach(txn -> lines.add("T%d = %s".formatted(lines.size(), txn.describe(clients))));
                return lines;
            }, namesAndValues);
        }
    }

    private final History history;
    private final Map<String, List<Example>> examples = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    Findings(History history) {
        this.history = history;
    }

    /** Notes one case. Its explanation is computed only if the case is among the first. */
    void add(String anomaly, Supplier<Example> example) {
        if (counts.merge(anomaly, 1, Integer::sum) <= MAX_EXAMPLES) {
            examples.computeIfAbsent(anomaly, _ -> new ArrayList<>()).add(example.get());
        }
    }

    /** Notes that no transaction is known to depend on any other, so nothing could be judged. */
    void addNothingToJudge() {
        add(Violation.NOTHING_TO_JUDGE, () -> Example.of(List.of(),
                _ -> List.of("No transaction read or replaced what another one wrote.")));
    }

    /** The verdict on a history that must have none of the forbidden anomalies. */
    Verdict verdict(Predicate<String> forbidden) {
        Set<String> found = new TreeSet<>(counts.keySet());
        found.removeIf(forbidden.negate());
        return Verdict.of(Keyword.map("anomaly-types", Keyword.all(found), "anomalies", facts(found)),
                violations(found, List.of()));
    }

    /** The verdict as Elle gives it: invalid if a model forbids an anomaly, unknown if nothing could be judged. */
    Verdict verdict(List<String> models) {
        Set<String> forbidden = ConsistencyModels.forbidden(models);
        Set<String> reported = new TreeSet<>(counts.keySet());
        reported.removeIf(anomaly -> !forbidden.contains(anomaly) && !anomaly.equals(Violation.NOTHING_TO_JUDGE));
        Status ifAny = reported.stream().anyMatch(forbidden::contains) ? Status.INVALID : Status.UNKNOWN;
        Status valid = reported.isEmpty() ? Status.VALID : ifAny;
        reported.removeAll(impliedExistence(reported));
        if (reported.isEmpty()) {
            return new Verdict(valid, Keyword.map("anomaly-types", List.of()), List.of());
        }
        ConsistencyModels.Boundary boundary = ConsistencyModels.boundary(counts.keySet());
        return new Verdict(valid, Keyword.map("anomaly-types", Keyword.all(reported), "anomalies", facts(reported),
                "not", Keyword.all(boundary.not()), "also-not", Keyword.all(boundary.alsoNot())),
                violations(reported, models));
    }

    /** "Cycle exists" anomalies of levels that another anomaly shows to be broken: they say nothing new. */
    private static List<String> impliedExistence(Set<String> reported) {
        List<String> others = reported.stream().filter(anomaly -> !anomaly.endsWith(Level.SUFFIX)).toList();
        Set<String> ruledOut = ConsistencyModels.ruledOutBy(others);
        return Level.ALL.stream().filter(level -> ruledOut.contains(level.model())).map(Level::anomaly).toList();
    }

    private Map<Keyword, Object> facts(Set<String> reported) {
        Map<Keyword, Object> facts = new LinkedHashMap<>();
        reported.forEach(anomaly ->
                facts.put(Keyword.of(anomaly), examples.get(anomaly).stream().map(Example::facts).toList()));
        return facts;
    }

    private List<Violation> violations(Set<String> reported, List<String> models) {
        return reported.stream().map(anomaly -> {
            Example first = examples.get(anomaly).getFirst();
            return new Violation(anomaly, List.of(), first.operations(), clients -> {
                List<String> lines = new ArrayList<>(first.proof().lines(clients));
                boolean isWriteSkew = anomaly.startsWith("G2-item") && writeDifferentKeys(first.operations());
                String claim = Anomaly.named(anomaly).describe(isWriteSkew ? "write skew: " : "")
                        + forbiddenBy(anomaly, models);
                lines.addFirst(claim + (clients.areTraced() ? "." : ": " + lines.removeFirst()));
                return lines;
            }, new Violation.Others(counts.get(anomaly) - 1, "case of " + anomaly, List.of()))
                    .missing(MissedWrite.inProof(history, Mop::accesses, first.operations()));
        }).toList();
    }

    private static boolean writeDifferentKeys(List<Op> txns) {
        List<Object> keys = txns.stream().flatMap(txn ->
                Mop.all(txn.value()).stream().filter(mop -> !mop.isRead()).map(Mop::key).distinct()).toList();
        return new HashSet<>(keys).size() == keys.size();
    }

    private static String forbiddenBy(String anomaly, List<String> models) {
        return models.stream().filter(model -> ConsistencyModels.forbidden(List.of(model)).contains(anomaly))
                .findFirst().map(model -> ", which %s forbids".formatted(model)).orElse("");
    }

    /** Explains step by step why no order fits some transactions, short enough to be read at a glance. */
    static final class Argument {

        /** Lines below the claim. A story has at most eight: these, the claim, and the number of other cases. */
        private static final int MOST_LINES = 6;
        private static final int MOST_PLACED = 4;

        private final Map<Txn, String> names = new LinkedHashMap<>();
        private final List<String> steps = new ArrayList<>();

        /** The name of a transaction; the first one asked for is T1. */
        String name(Txn txn) {
            return names.computeIfAbsent(txn, t -> "T" + (names.size() + 1));
        }

        void say(String step) {
            steps.add(step);
        }

        /** The example that proves this claim. Elle has a name for its list of transactions. */
        Example example(String claim, String anomaly, String nameOfList) {
            List<Op> operations = names.keySet().stream().map(Txn::completion).toList();
            return Example.of(operations, clients -> lines(claim, clients),
                    "type", Keyword.of(anomaly), nameOfList, operations, "steps", steps);
        }

        /** The claim, then its proof. Where space is short, it lacks what each transaction did, then middle steps. */
        private List<String> lines(String claim, Violation.Clients clients) {
            List<String> lines = new ArrayList<>(List.of(claim + "."));
            if (!clients.areTraced() && names.size() + steps.size() <= MOST_LINES) {
                names.forEach((txn, name) -> lines.add(name + " = " + txn.describe(clients)));
            } else if (!clients.areTraced()) {
                lines.add(places(clients));
            }
            int room = 1 + MOST_LINES - lines.size();
            int shown = steps.size() <= room ? steps.size() : room - 2;
            steps.subList(0, shown).forEach(step -> lines.add(sentence(step)));
            if (shown < steps.size()) {
                lines.add("… %d more lines …".formatted(steps.size() - shown - 1));
                lines.add(sentence(steps.getLast()));
            }
            return lines;
        }

        private String places(Violation.Clients clients) {
            return names.entrySet().stream().limit(MOST_PLACED)
                    .map(each -> "%s is by %s".formatted(each.getValue(), clients.at(each.getKey().invocation())))
                    .collect(Collectors.joining(", ", "", names.size() > MOST_PLACED ? ", …" : "."));
        }

        private static String sentence(String step) {
            return Character.toUpperCase(step.charAt(0)) + step.substring(1) + ".";
        }
    }
}
