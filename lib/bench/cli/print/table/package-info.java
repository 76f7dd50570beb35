/** The tables of a profile: which messages a run has sent, and which routes its values took. */
package bench.cli.print.table;
