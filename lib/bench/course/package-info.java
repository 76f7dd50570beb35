/**
 * The course: a sequence of levels, such as 3a and 3b, which are fly.io's challenges and some further ones.
 *
 * <p>The {@link bench.course.Catalogue} has the official test of each level, a {@link bench.course.Lesson} has its
 * statement and hints, and {@link bench.course.Progress} records which levels a user has passed.
 */
package bench.course;
