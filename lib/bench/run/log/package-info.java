/**
 * Finds errors in the logs of nodes. {@link LogReader} recognizes the exceptions of the usual languages, {@link
 * LoggedNodeErrors} turns those and the helper's warnings into findings, and {@link LostReplies} decides whether such
 * an error has made a client's request fail.
 */
package bench.run.log;
