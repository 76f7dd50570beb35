package bench.report.explain.trace.fold;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Rank;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.timeline.Entry;

/**
 * Ranks the steps of a trace by importance, so that the least important can be left out. A lower {@link Rank} is more
 * important.
 *
 * <p>Each step gets a base rank from {@link BaseRanker}. The steps that the trace cannot do without, such as the faults
 * of a scenario, are then promoted.
 */
public final class Ranking {

    /** More steps than anybody reads. The limit bounds the work of the replay, and the size of the stored trace. */
    private static final int MAX_STEPS = 200;

    private final Choice choice;

    /** How many steps are stored at most. */
    private final int maxStoredSteps;

    /** The ranks before essential steps are promoted. The keys are sorted by role, then by distance to the proof. */
    private final SequencedMap<Fold, Integer> baseRanks;

    /**
     * For each source line, the most important step that has executed it. Empty unless the failure is a missed write,
     * for which any line may be at fault.
     */
    private final Set<Fold> coveringSteps;

    private Ranking(Choice choice, SequencedMap<Fold, Integer> baseRanks, Set<Fold> coveringSteps, int maxStoredSteps) {
        this.choice = choice;
        this.baseRanks = baseRanks;
        this.coveringSteps = coveringSteps;
        this.maxStoredSteps = maxStoredSteps;
    }

    /** Ranks these steps. */
    public static Ranking of(Choice choice, List<Fold> folds) {
        NavigableSet<Long> proofPositions = new TreeSet<>();
        choice.slice.entriesWithRoleAtLeast(Role.PROOF).forEach(entry -> proofPositions.add(entry.position()));

        SequencedMap<Fold, Integer> baseRanks = new BaseRanker(choice, proofPositions).rank(folds);
        Set<Fold> coveringSteps = choice.route.isPresent() ? findCoveringSteps(baseRanks) : Set.of();
        return new Ranking(choice, baseRanks, coveringSteps, MAX_STEPS + proofPositions.size());
    }

    /** Returns the final rank of a step. A step that the trace needs gets {@link Rank#ESSENTIAL} or better. */
    public int rankOf(Fold fold) {
        boolean isEssential = coveringSteps.contains(fold) || fold.containsAny(choice.slice.essentialEvents);
        return isEssential ? Math.min(baseRanks.get(fold), Rank.ESSENTIAL) : baseRanks.get(fold);
    }

    /** Returns the proof and the most important other steps, in the order of the run. */
    public List<Fold> foldsToStore() {
        Comparator<Fold> mostImportantFirst = Comparator.comparingInt(fold -> fold.role().isProof() ? 0 : rankOf(fold));
        return candidates().stream()
                .sorted(mostImportantFirst)
                .limit(maxStoredSteps)
                .sorted(Comparator.comparing(Fold::first, Entry.IN_ORDER))
                .toList();
    }

    /** Returns all steps. But ordinary log lines are dropped if they alone make the trace too long to show whole. */
    private List<Fold> candidates() {
        List<Fold> folds = List.copyOf(baseRanks.keySet());
        List<Fold> withoutLogs = folds.stream().filter(fold -> !isOrdinaryLog(fold)).toList();
        boolean fitsOnlyWithoutLogs =
                folds.size() > Trace.MAX_WHOLE_STEPS && withoutLogs.size() <= Trace.MAX_WHOLE_STEPS;
        return fitsOnlyWithoutLogs ? withoutLogs : folds;
    }

    private static boolean isOrdinaryLog(Fold fold) {
        return fold.kind() == Trace.Kind.LOG && !fold.first().isError() && !fold.role().isProof();
    }

    /** Returns the steps that have executed a line which no step of a better rank has. The setup does not count. */
    private static Set<Fold> findCoveringSteps(SequencedMap<Fold, Integer> baseRanks) {
        List<Fold> bestFirst = baseRanks.keySet().stream().sorted(Comparator.comparing(baseRanks::get)).toList();
        Set<Fold> steps = new HashSet<>();
        Set<Frame> coveredLines = new HashSet<>();
        for (Fold fold : bestFirst) {
            List<Frame> lines = fold.turns().stream().flatMap(turn -> turn.lines().stream()).toList();
            if (!fold.first().isSetup() && !coveredLines.containsAll(lines)) {
                coveredLines.addAll(lines);
                steps.add(fold);
            }
        }
        return steps;
    }
}
