/** Explains failures of linearizable registers. */
package bench.report.explain.register;
