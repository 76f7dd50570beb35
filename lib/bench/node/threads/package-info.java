/**
 * Runs an ordinary Java program, with its threads, in the bench's JVM and in virtual time. It needs no agent.
 *
 * <p><b>Loading.</b> {@link ThreadedProgram} loads the program once for each node. {@code JdkCopy} loads the running
 * JDK's {@code java.util.concurrent} once more, under another name, so executors, futures and locks are the JDK's own
 * code. {@code ThreadRewriter} changes both as {@code redirects.txt} says: they call the classes in {@code substitute/}
 * wherever they would start a thread, wait, take a monitor, or reach the process around them.
 *
 * <p><b>Running.</b> A thread of the program is a {@link NodeThread}, which the JVM never starts. A {@code Fiber} runs
 * it on a virtual thread, but only while the {@code Scheduler} gives it the turn. It keeps the turn until it waits, and
 * then the seed chooses the next one. When all wait, the {@code ThreadedNode} returns to the simulator.
 *
 * <p><b>Races.</b> {@code ThreadedMachine} holds a thread up, as an operating system may: {@code StallSites} says where
 * it can, and {@code stall/} where it does. Memory is always consistent, and a call of the JDK is one step unless it
 * waits or calls the program. So each schedule is one that a real JVM allows, but not each of those can occur. No
 * thread stalls in a static initializer, in a logger's handler, or under the monitor of a stream or a StringBuffer. A
 * race counts only through its effect, so one that merely leaves a rare request unanswered looks like any timeout.
 *
 * <p><b>Explaining.</b> {@code ThreadObserver} follows which request a thread works for, and reports lines and waits in
 * a replay. {@code HiddenExceptions} logs what a future has swallowed.
 *
 * <p>This package has what runs a node. {@code rewrite/} changes classes as they are loaded, {@code substitute/} has
 * what the changed code calls, and {@code stall/} chooses where threads stall.
 *
 * <p><b>Differences from a process.</b> Besides those in lib/docs/languages.md:
 * <ul>
 * <li>There are no spurious wakeups. A thread that spins until a field changes can stop virtual time.
 * <li>Each node loads most libraries for itself, so a program with a large one gets fewer randomized runs.
 * <li>A read of stdin returns at most one message, so a program that discards a buffered reader loses no input. Stdin
 *     has no mark, and stdout is always UTF-8.
 * <li>Threads do not get their stack size, group or inherited priority, and have no CPU time. They always inherit
 *     thread-local values, with two calls of childValue. A name such as Thread-7 may get another number.
 * <li>A call of a method such as Thread.join through an interface of the program is not simulated if a serializable
 *     method reference or a MethodHandle makes it.
 * <li>Object.notify wakes the earliest waiter. An interrupt closes no channel, and its exception has no message. Sleeps
 *     and waits treat times that are out of range differently.
 * <li>Concurrent collections, locks, Vector and Hashtable are copies whose names begin with "sim.". Reflection can read
 *     their fields, and the map from Collectors.toConcurrentMap is no instance of the copy.
 * <li>Code of the JDK sees the bench's properties and stderr. So the property SimpleFormatter.format has no effect,
 *     printStackTrace() ignores System.setErr, and System.Logger ignores the node's levels. Log4j 2 registers no
 *     MBeans.
 * <li>The property java.class.path is the bench's. A private main method is accepted, and one from an interface is not.
 * </ul>
 */
package bench.node.threads;
