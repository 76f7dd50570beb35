/** Explains failures of Kafka-style logs. */
package bench.report.explain.kafka;
