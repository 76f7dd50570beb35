/**
 * A run as editable text. {@link ScenarioFile} parses that text, {@link Scenario} writes it, and {@link
 * ScheduleRecorder} extracts its steps from a run. {@link CommandReader} and {@link CommandWriter} convert between a
 * test's options and its command line. Uses {@code run} and the packages that {@code run} uses.
 */
package bench.scenario;
