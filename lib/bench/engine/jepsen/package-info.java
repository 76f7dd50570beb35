/** Upstream Maelstrom: installs it, runs it, and reads what it has stored. */
package bench.engine.jepsen;
