/** Lays a stored trace out as text. */
package bench.report.explain.trace.print;
