/**
 * The levels: their official tests and hints, a user's progress, and the commands {@code challenge}, {@code hint} and
 * {@code new}.
 */
package bench.cli.course;
