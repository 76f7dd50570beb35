/**
 * Points explanations at lines of the user's program. {@link SourceAnnotator} chooses them, from the stacks that a
 * replay of the run has left in {@link RecordedStacks}.
 *
 * <p>If a message caused the failure, its sender and its handler are shown. Otherwise it is the handlers of the
 * operations that show the failure, and their last call to a service. A crash or an exception points to the innermost
 * line of the user's code in its stack trace, and a quoted error to the line that has its text. A deaf node points to
 * the line that printed, a stuck one to where its threads wait, a loop to where it was stopped, and a flood to the line
 * that sent most.
 *
 * <p>As the sending line, the bench picks the innermost line in the user's files that sends only this type of message,
 * so it skips a shared {@code reply} function. In Go, the user's files are those of the program's module. The bench
 * finds the handler in the source text, by its registration, its {@code case}, or its name, and skips the lines that
 * only decode the message or take a lock. If several handlers fit, it shows the line that sent the reply instead.
 */
package bench.report.explain.source;
