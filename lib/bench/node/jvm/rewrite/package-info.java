/**
 * Rewrites the classes of a script as they are loaded, so that the JDK's clocks, random numbers and sleeps are those of
 * the simulated node. Begin with {@link ClassRewriter}.
 */
package bench.node.jvm.rewrite;
