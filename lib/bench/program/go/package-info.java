/** Finds the source of a Go program and builds it as Go does. The build with virtual time is in {@code node.go}. */
package bench.program.go;
