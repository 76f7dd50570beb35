/** {@code maelstrom compare}: tests the same nodes on upstream Maelstrom and on the bench, and compares the results. */
package bench.cli.compare;
