/**
 * Finds the source of a Go program, and builds it with Go's standard runtime. The build with the patched runtime, which
 * has virtual time, is in {@code bench.node.go}.
 */
package bench.program.go;
