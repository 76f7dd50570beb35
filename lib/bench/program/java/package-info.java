/**
 * Builds and starts Java programs.
 *
 * <p>For a JBang script, {@link Sources} reads the directives, {@link Compiler} compiles the files, and
 * {@link FastStart} writes a launcher that starts a node fast. For any Java program, {@link JavaCommand} works out the
 * class path, the main class and the options.
 */
package bench.program.java;
