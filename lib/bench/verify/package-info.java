/** Runs one test without the command line: a specification goes in, and a {@link TestResult} comes out. */
package bench.verify;
