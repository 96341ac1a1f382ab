/** The workload: Kafka's clients on machines of their own, and the final check after the faults. */
package kraftbed.kafka.clients;
