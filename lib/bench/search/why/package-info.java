/** Finds the step after which a run is bound to fail, and whether its failure is a race. */
package bench.search.why;
