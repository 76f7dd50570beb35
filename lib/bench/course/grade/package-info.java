/** Tests the programs of a repository or of a class on their levels. Begin at {@link bench.course.grade.Grader}. */
package bench.course.grade;
