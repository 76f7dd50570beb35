/**
 * Rewrites the bytecode of an in-process node as its classes are loaded, so that the simulator controls the JDK's
 * clocks, random numbers, sleeps and file syncs. The subpackage {@code bytecode} changes the classes, and this package
 * has what the changed code calls.
 *
 * <p>For example, {@code System.nanoTime()} becomes a call of {@link TimeSubstitutes#nanoTime}. Such a
 * <i>substitute</i> asks the current thread's {@link Machine}, which belongs to the simulated node. The rewriter also
 * inserts <i>hooks</i> and <i>probes</i>: calls that tell the machine about file operations, loops and executed lines.
 *
 * <p>Calls through reflection and calls inside the JDK are not rewritten. That has these consequences:
 *
 * <ul>
 *   <li>The seed does not decide the names of temporary files, or the times of files, log records and
 *       {@code Chronology.dateNow}.
 *   <li>Nor does it decide the {@code hashCode} of an enum, an array, a lambda or a plain {@code Object}, which
 *       therefore differs from its {@code System.identityHashCode}.
 *   <li>All nodes share what {@code LogManager.readConfiguration} sets up.
 * </ul>
 */
package bench.node.jvm.rewrite;
