/** The result of a run: the verdicts of all checkers, the metrics, and caveats for the reader. */
package bench.run.result;
