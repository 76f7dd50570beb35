/** Finds exceptions and the causes of crashes in the nodes' logs. */
package bench.report.explain.log;
