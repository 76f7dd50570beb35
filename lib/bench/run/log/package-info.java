/** Reads the logs of nodes. {@link bench.run.log.LoggedNodeErrors} turns them into findings. */
package bench.run.log;
