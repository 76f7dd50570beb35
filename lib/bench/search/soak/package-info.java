/**
 * Supports {@code maelstrom soak}, which runs levels on many seeds and under many conditions. A {@link SoakTask} is one
 * level to run, and the {@link Ledger} records the finished runs, so that an interrupted soak can resume. A soak does
 * not use Go's race detector.
 */
package bench.search.soak;
