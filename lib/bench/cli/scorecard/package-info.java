/** The command {@code scorecard}, which prints what a {@link bench.course.grade.Grader} finds. */
package bench.cli.scorecard;
