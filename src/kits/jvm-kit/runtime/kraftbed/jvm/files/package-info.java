/** The file system of a process, with its mappings. It reports each change to the simulator, which decides losses. */
package kraftbed.jvm.files;
