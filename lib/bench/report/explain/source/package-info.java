/**
 * Points explanations at lines of the user's program. An ordinary run records no stacks, so {@link SourceLocator}
 * replays a part of the run with recording turned on. {@link SourceAnnotator} then chooses the lines to show, and
 * {@link SourceFiles} quotes them. {@link CostSampler} does the same for the profile of a run.
 *
 * <p>A replay records the work of the nodes as {@linkplain bench.engine.replay.Turn turns}.
 *
 * <p>Each step of a trace gets the lines that it has executed. A crash or an exception points to the innermost line of
 * the user's code in its stack trace. A deaf node, which has printed something after which Maelstrom no longer reads
 * its output, points to the line that printed it. A stuck node points to where its threads wait, a loop to where it was
 * stopped, and a flood to the line that sent the most messages.
 *
 * <p>As the line that sent a message, the bench picks the innermost line in the user's files that sends only this type
 * of message, so it skips a shared {@code reply} function. In Go, the user's files are those of the program's module.
 */
package bench.report.explain.source;
