/** The commands that run tests: {@code test}, {@code challenge}, {@code why}, {@code soak} and {@code seeds}. */
package bench.cli.test;
