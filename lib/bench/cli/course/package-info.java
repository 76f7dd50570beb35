/** The commands for somebody who works through the levels: {@code init}, {@code new} and {@code hint}. */
package bench.cli.course;
