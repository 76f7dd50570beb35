/**
 * The engine {@code jepsen}, which hands a test to upstream Maelstrom. This package installs upstream Maelstrom, runs
 * it, and converts the files that it stores into the bench's history and journal.
 */
package bench.engine.jepsen;
