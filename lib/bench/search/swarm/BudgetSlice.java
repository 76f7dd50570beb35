package bench.search.swarm;

import module java.base;

/**
 * A part of the work budget for randomized runs, together with the kinds of runs that it pays for.
 *
 * @param position where the slice's runs stand in the order of all runs
 * @param split how the kinds divide the slice's work
 * @param effort the slice's work, as a multiple of the usual budget, {@code CostModel.searchBudgetMillis()}
 * @param kinds the kinds of runs. A kind that is listed several times gets a part for each entry
 */
public record BudgetSlice(Position position, Split split, double effort, List<RunKind> kinds) {

    /** Where a slice's runs stand in the {@link SwarmPlan}. */
    public enum Position {
        /** Before all other runs, so that even a short search has them. */
        FIRST,
        /** The bulk of the search: short runs that show most bugs. */
        MAIN,
        /** Right after the first run of each main kind. Those runs go first because their failures are simpler. */
        EARLY,
        /** After the main runs. */
        LAST
    }

    /** How the kinds of a slice divide its work. */
    public enum Split {
        /** Each entry gets the same work, so a cheap kind runs more often, up to its cap. */
        EVENLY,
        /** Each entry is one run. The entries are taken in order, for as long as the work lasts. */
        IN_ORDER
    }
}
