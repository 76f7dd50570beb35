/** {@code maelstrom scorecard}: all levels for the programs in a folder, or for a whole classroom. */
package bench.cli.scorecard;
