/**
 * From a finding to its trace, in the same way for every workload and language. {@code Timeline} orders the events of
 * the journal, {@code Slice} chooses those that bear on the proof, {@code Tracer} folds and ranks them, and
 * {@code TraceTable} lays them out for a console. The {@code Flow} of a step is what the report draws.
 */
package bench.report.explain.trace;
