/** Help pages, shell completion, and what {@code maelstrom version} says about this machine. */
package bench.cli.help;
