/**
 * The public API for a workload of the user's own, as in {@code maelstrom test -w BankWorkload.java}. It depends on
 * nothing, so that {@code maelstrom new} can copy it into the user's folder. {@code bench.workload.file} adapts it to
 * the bench, and {@code lib/docs/workloads.md} explains it.
 */
package bench.spec;
