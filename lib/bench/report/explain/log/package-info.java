/**
 * Explains why a node has aborted a run, from its log and its messages. {@link Abort} is the entry point, and
 * {@link LastWords} chooses the lines of the log to show.
 */
package bench.report.explain.log;
