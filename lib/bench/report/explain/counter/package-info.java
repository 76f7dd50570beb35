/** Explains a wrong total. {@link WrongTotal} tries an explainer for each kind of counter. */
package bench.report.explain.counter;
