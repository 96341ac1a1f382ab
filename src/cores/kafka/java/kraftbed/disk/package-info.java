/** A node's directory in memory, and the classes that stand in for the JDK's files. */
package kraftbed.disk;
