/** The release of Kafka on the class path: its version, and access to members that are private or differ. */
package kraftbed.kafka.common.release;
