/** The checks that need to see into Kafka: its exceptions, responses, logs and metadata. */
package kraftbed.kafka.checks;
