/** Tells the simulator what happens to topics and partitions, for its model and for the story of a failure. */
package kraftbed.kafka.events;
