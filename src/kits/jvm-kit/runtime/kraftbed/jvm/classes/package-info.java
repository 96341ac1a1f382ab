/** The classes of the program: their loading, their statics in each process, reflection, and native libraries. */
package kraftbed.jvm.classes;
