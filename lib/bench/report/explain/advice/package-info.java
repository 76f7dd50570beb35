/**
 * Says what to try after a failure. A trace shows the cause, but a beginner may not recognize it there, or know what is
 * usually done about it. Where finding that out is the lesson of a level, the advice is a question, and the level's
 * hints have the answer.
 *
 * <p>{@link Facts} lists what the run shows, and {@link Advice} returns the first row of {@code advice.txt} that these
 * facts match. To add advice, add a row, and a fact if the row needs a new one. A fact is always recorded in the run or
 * its replay, and never guessed from the user's source.
 */
package bench.report.explain.advice;
