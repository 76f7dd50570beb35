/**
 * The command line. {@link bench.cli.main.Cli} dispatches to the {@link Subcommand}s in the subpackages, and this
 * package has what several of them share.
 *
 * <p>This is the top layer of the bench: it may use all other packages, and no other package uses picocli.
 */
package bench.cli;
