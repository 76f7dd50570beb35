/**
 * Changes classes as they are loaded, so that their threads, monitors and standard streams are simulated. Begin with
 * {@link ThreadRewriter}, which lists the passes.
 *
 * <p>What belongs here: code that reads class files or emits bytecode, and the class loaders that all nodes share,
 * {@link JdkCopy} and {@link SharedLibraries}. What the emitted bytecode calls belongs in
 * {@code bench.node.threads.substitute}. Which calls are changed is data: see {@code redirects.txt} in the parent
 * package.
 *
 * <p>A method that returns an {@code Optional<Consumer<CodeBuilder>>} decides whether a call needs changing. If so, the
 * consumer emits the new instructions.
 */
package bench.node.threads.rewrite;
