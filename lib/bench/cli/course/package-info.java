/** The commands {@code challenge}, {@code hint} and {@code new}. */
package bench.cli.course;
