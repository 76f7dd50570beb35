package bench.run.budget;

/**
 * Says when a simulated run has had its share of a test's work, and is <i>cut short</i>. That is no failure of the
 * nodes, who may only be wasteful: the run has no verdict, unless it has already shown a violation.
 */
public interface WorkLimit {

    WorkLimit NONE = _ -> false;

    boolean isExceededBy(Work soFar);
}
