/** Explains a lost value of a broadcast or a set. */
package bench.report.explain.broadcast;
