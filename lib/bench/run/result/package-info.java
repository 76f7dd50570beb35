/**
 * The result of a run. {@link Judge} runs the checkers, and {@link RunResult} holds their verdicts together with the
 * history. The other classes add metrics, checks that upstream Maelstrom lacks, and caveats for the reader.
 */
package bench.run.result;
