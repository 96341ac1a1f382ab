/** The ways into the JDK: the annotations of hooks, the fields that the build adds, and raw memory. */
package kraftbed.jvm.jdk;
