/**
 * A process and its threads: their scheduler, their monitors and clock, and the ways in which the process ends. The
 * package knows no subject above it; each keeps its own state in a {@link kraftbed.jvm.threads.ProcessLocal}.
 */
package kraftbed.jvm.threads;
