/**
 * Runs an ordinary Java program, with its own threads, in-process and in virtual time. It needs no Java agent.
 *
 * <p>What belongs here is what runs a node. The subpackages have the rest:
 * <ul>
 * <li>{@code classpath/} knows the program's classes, and which of their calls are redirected.
 * <li>{@code rewrite/} changes classes as they are loaded.
 * <li>{@code substitute/} has the methods that the changed code calls.
 * <li>{@code stall/} chooses where threads stall.
 * </ul>
 *
 * <p><b>Loading.</b> {@link ThreadedProgram} gives each node its own static fields. The running JDK's
 * {@code java.util.concurrent} is loaded a second time, under another name, so executors, futures and
 * locks are the JDK's own code. Both are rewritten as {@code redirects.txt} says: they call the simulator
 * wherever they would start a thread, wait, take a monitor, or use the process around them.
 *
 * <p><b>Running.</b> A thread of the program is a {@link NodeThread}, which the JVM never starts. A {@link Fiber} runs
 * it on a virtual thread, but only while the {@link Scheduler} gives it the turn. The thread keeps the turn until it
 * waits, and then the seed chooses the next thread. When all threads wait, the {@link ThreadedNode} returns to the
 * simulator.
 *
 * <p><b>Races.</b> The {@link Preemptor} may <em>stall</em> a thread: it holds the thread up for some virtual time,
 * as an operating system may. Rewriting marks the <em>stall sites</em> where that is possible, and a
 * {@link StallStrategy} chooses among them. Memory is always consistent, and a call of the JDK is atomic unless it
 * waits or calls the program. So a real JVM allows every simulated schedule, but not every real schedule can be
 * simulated. No thread stalls in a static initializer, in a logger's handler, or while it holds the monitor of a stream
 * or a StringBuffer. A race is detected only through its effect, so a race that merely leaves a rare request unanswered
 * looks like any other timeout.
 *
 * <p><b>Explaining.</b> {@link TaskTracker} tracks which request each thread works for, and {@link ThreadObserver}
 * reports lines and waits in a replay. {@link HiddenExceptions} logs the exceptions that a future has swallowed.
 *
 * <p><b>Differences from a process.</b> Besides those in lib/docs/languages.md:
 * <ul>
 * <li>There are no spurious wakeups. A thread that spins until a field changes can stop virtual time.
 * <li>Each node loads most libraries for itself, so a program with a large library gets fewer randomized runs.
 * <li>Without {@code --bulk-input}, a read of stdin returns at most one message. Stdin does not support mark, and
 *     stdout is always UTF-8.
 * <li>Threads do not get their stack size, group or inherited priority, and have no CPU time. They always inherit
 *     thread-local values, with two calls of childValue. A name such as Thread-7 may get another number.
 * <li>A call of a method such as Thread.join through an interface of the program is not simulated if a serializable
 *     method reference or a MethodHandle makes it.
 * <li>Object.notify wakes the earliest waiter. An interrupt closes no channel, and its exception has no message. Sleeps
 *     and waits treat times that are out of range differently.
 * <li>Concurrent collections, locks, Vector and Hashtable are copies whose names begin with "sim.". Reflection can read
 *     their fields, and the map from Collectors.toConcurrentMap is not an instance of the copy.
 * <li>Code of the JDK sees the bench's properties and stderr. So the property SimpleFormatter.format has no effect,
 *     printStackTrace() ignores System.setErr, and System.Logger ignores the node's levels. Log4j 2 registers no
 *     MBeans.
 * <li>The property java.class.path is the bench's. A private main method is accepted, and one from an interface is not.
 * <li>If a later node can use the program's classes again, reflection shows no static variable as final, and a stack
 *     trace calls a static initializer "$initialize". If Jackson loads such a class by its name, the class is
 *     initialized only at its first use.
 * <li>Stack traces include frames of the bench's classes.
 * </ul>
 */
package bench.node.threads;
