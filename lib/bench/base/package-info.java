/**
 * Utilities that know nothing about distributed systems: files, processes, the terminal, text and shell syntax. Uses no
 * other package of the bench.
 */
package bench.base;
