/** Puts Kafka's requests, records and log lines into words, for the story of a failure. */
package kraftbed.kafka.common.story;
