/**
 * Shows what the bench is doing while a command runs, and what the runs have shown so far.
 */
package bench.cli.print.progress;
