/** The commands that run tests and searches: {@code test}, {@code why}, {@code soak} and {@code seeds}. */
package bench.cli.test;
