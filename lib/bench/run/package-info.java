/**
 * One test, from launching the nodes to the checked result. {@link TestRun} has its phases, and {@link Simulator} runs
 * it in virtual time. Uses everything from {@code base} to {@code node}, except {@code program}.
 */
package bench.run;
