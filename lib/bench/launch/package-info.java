/**
 * Starts the JVMs of the bench. The commands in {@code lib/bin} find a JDK, and leave the rest to {@code Launcher}. In
 * a new clone, Java runs that from its source, so this package uses no library.
 */
package bench.launch;
