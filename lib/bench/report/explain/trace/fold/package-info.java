/**
 * The third phase of making a trace: groups the chosen events into folds, each of which becomes one step.
 *
 * <p>Events share a step only if a reader learns nothing from seeing them apart, and no step may appear above its
 * cause. Typically, a step shows a message with its reply, and counts its repetitions. {@code Folding} applies this
 * rule.
 */
package bench.report.explain.trace.fold;
