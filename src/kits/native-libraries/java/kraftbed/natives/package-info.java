/** Lets code with native libraries run in a simulation: Kafka's codecs, and RocksDB. */
package kraftbed.natives;
