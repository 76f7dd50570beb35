/**
 * Runs a JBang script as an in-process node, and checks whether a script can run that way. Begin with {@link Script}.
 *
 * <p>The script is built on the <i>helper</i>, {@code lib/Maelstrom.java}, which reaches the outside world only through
 * an interface called its <i>host</i>. In a simulation, {@link ScriptNode} is that host. The script's own calls of the
 * JDK are redirected by {@link bench.node.jvm.rewrite}. Java programs with their own threads use some of these classes,
 * too.
 */
package bench.node.jvm;
