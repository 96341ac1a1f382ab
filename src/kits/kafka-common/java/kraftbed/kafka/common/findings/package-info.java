/** The table of Kafka's known defects, and the workarounds for those in its clients. */
package kraftbed.kafka.common.findings;
