/**
 * The tables of a profile: which messages a run has sent, and which routes its values took. {@link TablePrinter}
 * aligns their columns, and fits them to the terminal.
 */
package bench.cli.print.table;
