/**
 * Runs a Go program in virtual time, by building it with a patched copy of Go's runtime.
 *
 * <ul>
 *   <li>{@code virtual_time.go} and {@code go_changes.txt} are the patch. {@link PatchedGoBuild} builds a program with
 *       it, and {@link GoRuntimeProcess} talks to the running program.
 *   <li>In the replay of a failure, {@code virtual_trace.go} reports the program's stacks to {@link GoTrace}. A
 *       variant of the build also reports the executed lines, through probes that {@link GoParser} inserts.
 *   <li>{@link GoStalls} names the stalls in those reports, so that a {@link StallDirector} can repeat a few of them.
 *   <li>A {@link RaceBuild} adds Go's race detector, and a {@link StallingBuild} delays goroutines at chosen lines,
 *       through stalls that the same parser inserts.
 * </ul>
 *
 * <p>The patch is applied with {@code go build -overlay}, which reads other files in place of Go's own. That also works
 * for a toolchain that Go has downloaded for a {@code go.mod}. A child process of a node runs in real time, so a seed
 * may not repeat its run if the node exchanges data with a child, or waits long for one.
 *
 * <p>The patch locates the code to change by package and function name, and has variants for different versions of that
 * code. A newer Go therefore works unless it changes those functions, and a weekly workflow tries each release
 * candidate. To try a version yourself, put it first on the PATH and run {@code lib/bin/jbang tests/AllTests.java
 * PatchedGoBuildTest GoProgramsTest RaceSearchTest}.
 */
package bench.node.go;
