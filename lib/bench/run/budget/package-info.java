/** Ends a simulated run whose work never ends, or grows without end. The entry point is {@link RunBudget}. */
package bench.run.budget;
