/**
 * The program that runs real PostgreSQL servers for the application kit, one process at a time.
 *
 * <p>The JVM of a core simulates all processes and sockets, so this program has an ordinary JVM of its own. That JVM
 * is a child of the core, and so can write only to the core's scratch folder.
 */
package kraftbed.postgres;
