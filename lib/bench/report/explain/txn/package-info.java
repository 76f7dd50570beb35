/** Explains anomalies of transactions, and replicas that have diverged. */
package bench.report.explain.txn;
