/** Tries every run of a scenario with a few messages lost or late, for {@code --exhaustive}. */
package bench.search.exhaustive;
