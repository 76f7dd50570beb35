/**
 * Notes on common mistakes that a trace shows, but that a beginner does not recognize in it. Each note needs evidence
 * from the run's journal or its replay, and stands below the title of a failure.
 */
package bench.report.explain.mistake;
