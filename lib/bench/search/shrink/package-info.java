/** Shrinks a failing run to a small scenario. Begin with {@link CounterexampleSearch}. */
package bench.search.shrink;
