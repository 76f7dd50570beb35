/**
 * Checks Kafka-style logs. {@link KafkaChecker} checks the sends and polls in a history, as Jepsen does.
 * {@link CommittedOffsetsChecker} checks the committed offsets, which Jepsen ignores.
 */
package bench.check.kafka;
