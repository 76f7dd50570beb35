package bench.verify;

import module java.base;
import bench.report.explain.trace.print.TraceFile;
import bench.scenario.Scenario;

/**
 * A counterexample that has been saved as a scenario, which the user can edit and replay. This is what {@code
 * --shrink}, {@code --seeds}, {@code --exhaustive} and {@code why} make of a failing run.
 *
 * @param file      where the scenario is saved
 * @param traceFile where the whole trace belongs, if only a part of it is printed
 * @param report    the HTML report of the counterexample; empty if its replay was not stored
 */
public record SavedScenario(
        Counterexample counterexample, Scenario scenario, Path file, TraceFile traceFile, Optional<Path> report) {}
