/**
 * Virtual time inside Go's runtime. {@code virtual_time.go} and {@code go_changes.txt} are the patch,
 * {@link PatchedGoBuild} applies it, and {@link GoRuntimeProcess} talks to the result. In a replay,
 * {@code virtual_trace.go} reports stacks to {@link GoTrace}.
 */
package bench.node.go;
