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
 * Gives each step its {@link Rank}. A step ranks by its role first. What is rare tells most, so a step then falls back
 * by one for each step of the same shape that is nearer to the proof.
 */
public final class Ranking {

    /** More than anybody reads. It bounds the work of the replay, and the size of the stored trace. */
    private static final int MAX_STEPS = 200;

    /** Of a longer proof, the first steps yield to the causes of the last ones. */
    private static final int MAX_PROOF_STEPS = 12;

    /** Enough to put the set-up behind all other steps. */
    private static final int SETUP_PENALTY = 200;

    private final Choice choice;

    /** The positions of the proof's events. */
    private final NavigableSet<Long> anchors = new TreeSet<>();

    /** The ranks before any step counts as essential, by role and then by the distance to the proof. */
    private final SequencedMap<Fold, Integer> plainRanks = new LinkedHashMap<>();

    /** The best step that has executed each line. */
    private final Set<Fold> covering;

    public Ranking(Choice choice, List<Fold> folds) {
        this.choice = choice;
        choice.slice.entriesWith(Role.PROOF).forEach(entry -> anchors.add(entry.position()));
        Map<Shape, Integer> counts = new HashMap<>();
        List<Fold> nearestFirst =
                folds.stream()
                        .sorted(Comparator.comparing(Fold::role).thenComparingLong(this::distanceToProof))
                        .toList();
        for (Fold fold : nearestFirst) {
            int nearerEquals = fold.role().isProof() ? 0 : counts.merge(fold.first().shape(), 1, Integer::sum) - 1;
            plainRanks.put(fold, byWrite(fold, byRole(fold) + nearerEquals));
        }
        // If a write is missed, any line may be at fault.
        this.covering = choice.route.isPresent() ? firstAtEachLine() : Set.of();
    }

    public int rankOf(Fold fold) {
        boolean isEssential = covering.contains(fold) || fold.hasAny(choice.slice.essential);
        return isEssential ? Math.min(plainRanks.get(fold), Rank.ESSENTIAL) : plainRanks.get(fold);
    }

    /** The steps that are stored, in the order of the run. Log lines go first, if the rest is then a whole trace. */
    public List<Fold> best() {
        List<Fold> all = List.copyOf(plainRanks.keySet());
        List<Fold> withoutLogs = all.stream().filter(fold -> !isPlainLog(fold)).toList();
        boolean dropsLogs = all.size() > Trace.MAX_WHOLE_STEPS && withoutLogs.size() <= Trace.MAX_WHOLE_STEPS;
        return (dropsLogs ? withoutLogs : all)
                .stream()
                        .sorted(Comparator.comparingInt(fold -> fold.role().isProof() ? 0 : rankOf(fold)))
                        .limit(MAX_STEPS + anchors.size())
                        .sorted(Comparator.comparing(Fold::first, Entry.IN_ORDER))
                        .toList();
    }

    private static boolean isPlainLog(Fold fold) {
        return fold.kind() == Trace.Kind.LOG && !fold.first().isError() && !fold.role().isProof();
    }

    private int byRole(Fold fold) {
        Entry first = fold.first();
        int rank = Rank.of(fold.role());
        if (fold.role().isProof()) {
            int laterAnchors = anchors.tailSet(first.position()).size();
            return rank + Math.max(0, laterAnchors - MAX_PROOF_STEPS) * Rank.PER_ROLE;
        }
        if (fold.role() == Role.CAUSE && first.isMishap()) {
            rank = Rank.ESSENTIAL;
        }
        if (!fold.effects().isEmpty()) {
            rank--;
        }
        return first.isSetup() ? rank + SETUP_PENALTY : rank;
    }

    /** The steps that store, lose or carry a missed write move up. Those before its request fall back. */
    private int byWrite(Fold fold, int rank) {
        if (choice.route.isEmpty()) {
            return rank;
        } else if (fold.hasAny(choice.trail.orElseThrow().entries())) {
            return Math.min(rank, Rank.TRAIL);
        } else if (fold.hasAny(choice.decisive)) {
            return Math.min(rank, Rank.of(Role.PROOF));
        }
        boolean isUnrelated =
                !fold.role().isProof() && !fold.first().isFault() && !choice.route.get().spans(fold.first());
        return isUnrelated ? rank + Rank.PER_ROLE : rank;
    }

    private Set<Fold> firstAtEachLine() {
        Set<Fold> first = new HashSet<>();
        Set<Frame> covered = new HashSet<>();
        for (Fold fold : plainRanks.keySet().stream().sorted(Comparator.comparing(plainRanks::get)).toList()) {
            List<Frame> lines = fold.turns().stream().flatMap(turn -> turn.lines().stream()).toList();
            if (!fold.first().isSetup() && covered.addAll(lines)) {
                first.add(fold);
            }
        }
        return first;
    }

    /** In events. A fault has no distance if it lasts until an event of the proof. */
    private long distanceToProof(Fold fold) {
        long position = fold.first().position();
        if (fold.first() instanceof Entry.Fault fault
                && fault.end().isPresent()
                && !anchors.subSet(position, fault.end().get().position()).isEmpty()) {
            return 0;
        }
        return Stream.of(anchors.floor(position), anchors.ceiling(position))
                .filter(Objects::nonNull)
                .mapToLong(anchor -> Math.abs(anchor - position))
                .min()
                .orElse(0);
    }
}
