/**
 * Searches, which run a program many times to find a failure or to understand one. They return values and print
 * nothing. Uses {@code engine} and what is below it.
 */
package bench.search;
