/**
 * Virtual time inside Go's runtime. {@code virtual_time.go} and {@code go_changes.txt} are the patch,
 * {@link PatchedGoBuild} applies it, and {@link GoRuntimeProcess} talks to the result.
 */
package bench.node.go;
