package bench.search.swarm;

import module java.base;

/**
 * Orders the runs of a {@link BudgetSlice} whose entries all get the same work. The runs of each entry are spread over
 * the whole slice. For example, four runs of a cheap kind A and two of a costly kind B come as A, B, A, A, B, A.
 */
final class EvenSplit {

    /** The single run of a kind that exceeds its part waits until the middle of the slice, after cheaper kinds. */
    private static final double COSTLY_RUN_POSITION = 0.5;

    /**
     * One run of a slice that is split evenly.
     *
     * @param position where the run belongs among the slice's runs, from 0 to 1. Sorting by it interleaves the kinds
     */
    private record Slot(RunKind kind, double position) {}

    private EvenSplit() {}

    /**
     * Returns the kind of each run, in order.
     *
     * @param entries the kinds of the slice. A kind that is listed twice gets twice the work
     * @param runsPerEntry how many runs of a kind the work of one entry pays for; may be 0
     */
    static List<RunKind> runs(List<RunKind> entries, ToIntFunction<RunKind> runsPerEntry) {
        List<Slot> slots = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            slots.addAll(slotsOfEntry(entries, i, runsPerEntry.applyAsInt(entries.get(i))));
        }
        return slots.stream().sorted(Comparator.comparingDouble(Slot::position)).map(Slot::kind).toList();
    }

    private static List<Slot> slotsOfEntry(List<RunKind> entries, int index, int affordableRuns) {
        RunKind kind = entries.get(index);
        if (kind.maxRuns().isEmpty()) {
            return affordableRuns == 0
                    ? List.of(new Slot(kind, COSTLY_RUN_POSITION))
                    : evenlySpaced(kind, affordableRuns);
        }

        // One cap covers all entries of a kind, so the first entry gets the runs of all of them.
        if (entries.indexOf(kind) != index) {
            return List.of();
        }
        int uncappedRuns = Math.max(1, affordableRuns) * Collections.frequency(entries, kind);
        return evenlySpaced(kind, Math.min(uncappedRuns, kind.maxRuns().getAsInt()));
    }

    private static List<Slot> evenlySpaced(RunKind kind, int runs) {
        return IntStream.range(0, runs).mapToObj(i -> new Slot(kind, (double) i / runs)).toList();
    }
}
