/** Runs a user's JUnit tests: {@link bench.cli.junit.JUnitCommand}. */
package bench.cli.junit;
