/** Chooses the settings of Kafka's servers, clients and topics for a run. */
package kraftbed.kafka.settings;
