/** Runs levels under many conditions, for {@code maelstrom soak}, with a ledger that lets it resume. */
package bench.search.soak;
