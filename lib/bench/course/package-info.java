/** The levels: their official tests in the {@link bench.course.Catalogue}, their lessons, and a user's progress. */
package bench.course;
