package bench.report.explain.trace.fold;

import module java.base;
import bench.report.explain.trace.Trace.Rank;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.choose.Choice;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.Shape;

/**
 * Rates how important each step of a trace is, from its role and its distance to the proof. A lower {@link Rank} is
 * more important.
 *
 * <p>A step starts with the rank of its role: failure, proof (the checker's evidence), cause or context. Rare events
 * are the most informative, so a step then loses one rank for each similar step that is nearer to the proof. Of twenty
 * dropped messages, for example, the one next to the failure is important, and the others are less and less so.
 *
 * @param proofPositions the positions of the proof's events in the journal
 */
record BaseRanker(Choice choice, NavigableSet<Long> proofPositions) {

    /** Only this many last events of a proof keep their rank. Earlier ones rank lower and lower. */
    private static final int MAX_PROOF_STEPS = 12;

    /** Enough ranks to put the setup behind all other steps. */
    private static final int SETUP_PENALTY = 200;

    /** Returns the rank of each step. The keys are sorted by role, then by distance to the proof. */
    SequencedMap<Fold, Integer> rank(List<Fold> folds) {
        SequencedMap<Fold, Integer> baseRanks = new LinkedHashMap<>();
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
        return baseRanks;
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
        if (fold.containsAny(choice.missedWriteEvents)) {
            return Math.min(rank, Rank.of(Role.PROOF));
        }

        boolean isRelated =
                fold.role().isProof()
                        || fold.first().isFault()
                        || choice.route.get().isBetweenWriteAndFailure(fold.first());
        return isRelated ? rank : rank + Rank.PER_ROLE;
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
