/** Reads the logs of nodes. {@link bench.run.log.LoggedMistakes} turns them into findings. */
package bench.run.log;
