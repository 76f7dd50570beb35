/** Follows a value through the messages of a run, for the explainers of all workloads. */
package bench.report.explain.trace;
