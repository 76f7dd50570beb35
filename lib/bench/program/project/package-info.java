/** Builds a project of Maven, Gradle, CMake, Make or npm with its own tool, so that its programs can be found. */
package bench.program.project;
