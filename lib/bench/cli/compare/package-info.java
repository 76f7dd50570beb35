/** {@code maelstrom compare}: the same nodes on upstream Maelstrom and on the bench. */
package bench.cli.compare;
