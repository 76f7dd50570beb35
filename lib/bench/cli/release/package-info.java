/** Working without a network or a JDK: {@code maelstrom package} and {@code maelstrom prefetch}. */
package bench.cli.release;
