/** Explains how a node broke a run, from its log and its last messages. */
package bench.report.explain.log;
