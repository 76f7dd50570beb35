/** The entry point: {@link Cli} dispatches to the subcommands, and turns errors into exit statuses. */
package bench.cli.main;
