/** The commands for stored runs: {@code report}, {@code runs}, {@code serve} and {@code clean}. */
package bench.cli.runs;
