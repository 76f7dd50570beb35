/**
 * Searches, which run a program many times to find a failure or to understand one. They return values, and print
 * nothing. This package itself has only what the searches in its subpackages share. All of them build on
 * {@code bench.engine} and the layers below it.
 */
package bench.search;
