/** The options of {@code test} and of the commands that extend it, and the messages for mistakes in them. */
package bench.cli.options;
