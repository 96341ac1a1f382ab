/** Tells {@code kraftbed junit} how a Maven build runs its tests. The code runs inside Maven, on Java 8 or later. */
package kraftbed.builds;
