/** The workarounds for the known defects of Kafka's servers, and the known exceptions. */
package kraftbed.kafka.findings;
