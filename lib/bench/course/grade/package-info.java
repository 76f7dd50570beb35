/**
 * Tests the programs of one repository, or of a whole class of students, on their levels, for
 * {@code maelstrom scorecard}. Begin at {@link bench.course.grade.Grader}.
 *
 * <p>Programs are tested one after the other, because two of them may use the same file or port. The exception is a Go
 * program that has no code for files, ports or child processes: on the simulator, it is tested in parallel with others.
 *
 * <p>Levels 5b and 5c have the same command, so a program that is written for both is tested once. It gets a second
 * test only if a failure at 5c is remembered.
 */
package bench.course.grade;
