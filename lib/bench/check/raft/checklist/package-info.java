/**
 * Grades the elections of a Raft that does not serve clients yet. {@link ElectionLog} records the campaigns and
 * leaders of a run, and {@link ElectionGrader} holds that record against the items of the election checklist.
 */
package bench.check.raft.checklist;
