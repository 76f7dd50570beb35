/** Checks Kafka-style logs. Begin with {@link KafkaChecker}. */
package bench.check.kafka;
