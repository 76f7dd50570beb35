package bench.search.swarm;

import module java.base;

/**
 * A part of a search's work, and the kinds of runs that it pays for.
 *
 * @param effort its part of the budget that the {@code CostModel} gives a search
 */
public record BudgetSlice(Position position, Split split, double effort, List<RunKind> kinds) {

    /** Where its runs stand in the plan. */
    public enum Position {
        FIRST,
        MAIN,
        /** After one run of each main kind, whose failures are simpler. */
        EARLY,
        LAST
    }

    /** How its kinds divide it. */
    public enum Split {
        /** Each entry gets the same work, so a cheap kind runs more often, up to its cap. */
        EVENLY,
        /** Each entry is one run, for as long as the work lasts. */
        IN_ORDER
    }
}
