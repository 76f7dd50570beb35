package bench.report.explain.trace.fold;

import module java.base;
import bench.finding.Frame;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Trace.Rank;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Shape;

/**
 * Ranks the steps of a trace by importance, so that the least important can be left out. A lower {@link Rank} is more
 * important.
 *
 * <p>A step starts with the rank of its role: failure, proof (the checker's evidence), cause or context. What is rare
 * tells most, so a step then loses one rank for each similar step that is nearer to the proof. Of twenty dropped
 * messages, for example, the one next to the failure is important, and the others are less and less so.
 */
public final class Ranking {

    /** More steps than anybody reads. The limit bounds the work of the replay, and the size of the stored trace. */
    private static final int MAX_STEPS = 200;

    /** Of a longer proof, the first steps rank below the causes of the last ones. */
    private static final int MAX_PROOF_STEPS = 12;

    /** Enough ranks to put the setup behind all other steps. */
    private static final int SETUP_PENALTY = 200;

    private final Choice choice;

    /** The positions of the proof's events in the journal. */
    private final NavigableSet<Long> proofPositions = new TreeSet<>();

    /** The ranks before essential steps are promoted. The keys are sorted by role, then by distance to the proof. */
    private final SequencedMap<Fold, Integer> baseRanks = new LinkedHashMap<>();

    /**
     * For each source line, the most important step that has executed it. Empty unless the failure is a missed write,
     * for which any line may be at fault.
     */
    private final Set<Fold> coveringSteps;

    public Ranking(Choice choice, List<Fold> folds) {
        this.choice = choice;
        choice.slice.entriesWith(Role.PROOF).forEach(entry -> proofPositions.add(entry.position()));
        assignBaseRanks(folds);
        this.coveringSteps = choice.route.isPresent() ? findCoveringSteps() : Set.of();
    }

    private void assignBaseRanks(List<Fold> folds) {
        Comparator<Fold> nearestFirst = Comparator.comparing(Fold::role).thenComparingLong(this::distanceToProof);
        Map<Shape, Integer> countsByShape = new HashMap<>();
        for (Fold fold : folds.stream().sorted(nearestFirst).toList()) {
            int rank = rankByRole(fold);
            if (!fold.role().isProof()) {
                Shape shape = fold.first().shape();
                int nearerSimilarSteps = countsByShape.getOrDefault(shape, 0);
                countsByShape.put(shape, nearerSimilarSteps + 1);
                rank += nearerSimilarSteps;
            }
            baseRanks.put(fold, adjustForMissedWrite(fold, rank));
        }
    }

    /** Returns the final rank of a step. A step that the trace needs gets {@link Rank#ESSENTIAL} or better. */
    public int rankOf(Fold fold) {
        boolean isEssential = coveringSteps.contains(fold) || fold.containsAny(choice.slice.essential);
        return isEssential ? Math.min(baseRanks.get(fold), Rank.ESSENTIAL) : baseRanks.get(fold);
    }

    /** Returns the proof and the most important other steps, in the order of the run. */
    public List<Fold> foldsToStore() {
        Comparator<Fold> mostImportantFirst = Comparator.comparingInt(fold -> fold.role().isProof() ? 0 : rankOf(fold));
        return candidates().stream()
                .sorted(mostImportantFirst)
                .limit(MAX_STEPS + proofPositions.size())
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

    private int rankByRole(Fold fold) {
        Entry first = fold.first();
        int rank = Rank.of(fold.role());
        if (fold.role().isProof()) {
            int proofEventsFromHere = proofPositions.tailSet(first.position()).size();
            return rank + Math.max(0, proofEventsFromHere - MAX_PROOF_STEPS) * Rank.PER_ROLE;
        }

        if (fold.role() == Role.CAUSE && first.isDisturbance()) {
            rank = Rank.ESSENTIAL;
        }
        if (!fold.effects().isEmpty()) {
            rank--; // a step that changes a node is slightly more important
        }
        return first.isSetup() ? rank + SETUP_PENALTY : rank;
    }

    /**
     * If the failure is a missed write, promotes the steps that store, lose or carry the write, and demotes those that
     * do not lie between the write and the failure.
     */
    private int adjustForMissedWrite(Fold fold, int rank) {
        if (choice.route.isEmpty()) {
            return rank;
        }
        if (fold.containsAny(choice.trail.orElseThrow().entries())) {
            return Math.min(rank, Rank.TRAIL);
        }
        if (fold.containsAny(choice.decisive)) {
            return Math.min(rank, Rank.of(Role.PROOF));
        }

        boolean isRelated = fold.role().isProof() || fold.first().isFault() || choice.route.get().spans(fold.first());
        return isRelated ? rank : rank + Rank.PER_ROLE;
    }

    /** Returns the steps that have executed a line which no step of a better rank has. The setup does not count. */
    private Set<Fold> findCoveringSteps() {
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

    /** Returns how many events of the journal lie between a step and the proof; 0 for a fault that lasts into it. */
    private long distanceToProof(Fold fold) {
        if (fold.first() instanceof Entry.Fault fault && spansEventOfProof(fault)) {
            return 0;
        }
        long position = fold.first().position();
        return Stream.of(proofPositions.floor(position), proofPositions.ceiling(position))
                .filter(Objects::nonNull)
                .mapToLong(nearest -> Math.abs(nearest - position))
                .min()
                .orElse(0);
    }

    /** Whether an event of the proof lies between the start and the end of a fault. False if the fault never ends. */
    private boolean spansEventOfProof(Entry.Fault fault) {
        return fault.end().isPresent()
                && !proofPositions.subSet(fault.position(), fault.end().get().position()).isEmpty();
    }
}
