/** Loads Kafka's classes, and redirects their file calls to {@code kraftbed.disk}. */
package kraftbed.loader;
