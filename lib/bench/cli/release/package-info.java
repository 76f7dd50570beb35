/** Preparing files for later use: {@code maelstrom build}, {@code maelstrom package} and {@code maelstrom prefetch}. */
package bench.cli.release;
