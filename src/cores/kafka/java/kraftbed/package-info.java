/** Runs Kafka's Raft client as a node of the simulator, with its checks and its cures. */
package kraftbed;
