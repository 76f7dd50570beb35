/**
 * The command line. {@link Cli} dispatches to the subcommands, which are in the packages below. Only they know picocli.
 * Uses all other packages.
 */
package bench.cli;
