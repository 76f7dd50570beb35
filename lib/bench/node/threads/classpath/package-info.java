/**
 * What the bench knows about the classes and files that a program with threads loads: which classes are the user's
 * own, which calls are redirected, what the copies of the JDK's classes are named, and where logging is configured.
 */
package bench.node.threads.classpath;
