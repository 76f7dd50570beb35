/** Runs a test without the command line: {@link TestService} turns a {@link TestSpec} into a {@link TestResult}. */
package bench.verify;
