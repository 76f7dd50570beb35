/**
 * Points explanations at lines of the user's program. {@link SourceAnnotator} chooses them, from the stacks that a
 * replay of the run has left in {@link RecordedStacks}.
 */
package bench.report.explain.source;
