/**
 * Folds the chosen entries into steps. The rule: entries share a step only if a reader learns nothing from seeing them
 * apart, and no step stands above its cause. So a step counts its repetitions, and has its reply. {@code Folding}
 * applies the rule, and {@code Ranking} says which steps are left out first if there are still too many.
 */
package bench.report.explain.trace.fold;
