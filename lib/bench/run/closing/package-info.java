/**
 * The phases after a run's last operation, in which the bench asks the nodes questions of its own. They tell a node
 * that is slow from one that is stuck or has lost data. {@link ClosingChecks} runs the phases.
 */
package bench.run.closing;
