/** Runs simulations in parallel: in threads of this JVM, or in worker processes where runs must be isolated. */
package bench.search.pool;
