/** Finds the programs in a folder, and their levels. Begin at {@link bench.course.discover.SubmissionFinder}. */
package bench.course.discover;
