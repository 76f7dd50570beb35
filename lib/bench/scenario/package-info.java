/**
 * A run as editable text. {@link Scenario} reads and writes it, and {@link ScheduleRecorder} makes one from a run. Uses
 * {@code run} and what is below it.
 */
package bench.scenario;
