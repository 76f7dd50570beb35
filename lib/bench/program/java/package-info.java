/** Builds JBang scripts: their directives, the compiler, and a launcher that starts a node fast. */
package bench.program.java;
