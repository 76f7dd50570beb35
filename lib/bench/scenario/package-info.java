/**
 * A run as editable text. {@link Scenario} reads and writes that text, and {@link ScheduleRecorder} extracts its steps
 * from a run. {@link CommandReader} and {@link CommandWriter} convert between a test's options and its command line.
 * Uses {@code run} and the packages that {@code run} uses.
 */
package bench.scenario;
