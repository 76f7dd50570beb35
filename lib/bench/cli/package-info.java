/**
 * The command line. {@link bench.cli.main.Cli} dispatches to each {@link Subcommand} in the packages below. Only they
 * know picocli. Uses all other packages.
 */
package bench.cli;
