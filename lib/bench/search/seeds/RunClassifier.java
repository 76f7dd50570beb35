package bench.search.seeds;

import module java.base;
import bench.check.Status;
import bench.engine.sim.ProcessFallback;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFailure;
import bench.run.log.LogHead;
import bench.run.result.RunResult;
import bench.search.seeds.Series.Origin;
import bench.search.swarm.SwarmSearch;

/** Decides how a run counts in a series: as a failure, as valid, or as valid with a warning. */
public final class RunClassifier {

    private RunClassifier() {}

    /** Returns the result of the run with this number. A randomized run is judged as a level's search judges it. */
    public static Tally classify(long number, RunResult played, LogHead log, Origin origin) {
        RunResult run = origin == Origin.REQUEST ? played : played.asVariant();
        Tally.Counts counts =
                new Tally.Counts(
                        run.history().invocations().count(),
                        run.stats().sent(),
                        run.history().faults().count(),
                        run.reach());

        boolean fails =
                switch (origin) {
                    case REQUEST, VARIANT -> !run.reason().isValid();
                    case SEARCH, SEARCH_OF_LONG_IDS -> SwarmSearch.status(run).isFailure();
                };
        if (fails) {
            String exception = log.firstException().orElse("");
            boolean mayBeChance = origin == Origin.SEARCH_OF_LONG_IDS && SwarmSearch.isSingleDuplicate(run);
            return Tally.ofFailure(
                    new Tally.Failure(number, run.reason(), Optional.empty(), causeOf(run), exception, mayBeChance),
                    counts);
        }

        List<String> warnings = warningsOf(run);
        Map<Long, String> byNumber = warnings.isEmpty() ? Map.of() : Map.of(number, String.join(", ", warnings));
        return new Tally(List.of(), Seeds.only(number), 1, List.of(), counts, new TreeMap<>(byNumber));
    }

    /** Returns why a run broke or has no verdict, or "" if it is invalid. */
    private static String causeOf(RunResult run) {
        if (run.failure().isPresent()) {
            NodeFailure broken = run.failure().get();
            return broken.node() + " " + broken.reason();
        }
        if (run.reason().ending() != Status.UNKNOWN) {
            return "";
        }
        return run.verdicts().values().stream()
                .filter(verdict -> verdict.valid() == Status.UNKNOWN)
                .flatMap(verdict -> verdict.complaints().stream())
                .flatMap(String::lines)
                .findFirst()
                .orElse("");
    }

    /** Returns what a run that counts as valid leaves open. */
    private static List<String> warningsOf(RunResult run) {
        if (run.failure().isPresent()) {
            return List.of("the simulator gave up");
        }
        List<String> warnings = new ArrayList<>();
        if (!run.warning().isEmpty()) {
            warnings.add(run.warning());
        }
        for (Finding finding : run.findings()) {
            if (finding.is(Code.NEVER_AT_REST)) {
                warnings.add("traffic that does not come to rest");
            } else if (finding.is(Code.RAFT_OWN_VOTE_FORGOTTEN)) {
                warnings.add("a candidate forgets its own vote");
            }
        }
        ProcessFallback.reasonFor(run).ifPresent(reason -> warnings.add("made on processes, because a node " + reason));
        return warnings;
    }
}
