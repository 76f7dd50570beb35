/**
 * Builds a project of Maven, Gradle, CMake, Make or npm with its own tool, so that its programs can be found.
 *
 * <p>This package is closed: it takes on no further build tool or layout. Users build any other project themselves, and
 * name its program with {@code --bin}.
 */
package bench.program.project;
