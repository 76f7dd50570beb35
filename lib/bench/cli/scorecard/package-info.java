/**
 * {@code maelstrom scorecard}: tests the programs of one repository, or of a whole class of students, on all their
 * levels. A {@link bench.course.grade.Grader} runs the tests, and this package prints the grades.
 */
package bench.cli.scorecard;
