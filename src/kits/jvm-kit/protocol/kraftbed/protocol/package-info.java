/**
 * Reads the simulator's messages. The adapter in {@code src/cores/kafka} also uses this package, so it needs only
 * JDK 17, and nothing else of the kit.
 */
package kraftbed.protocol;
