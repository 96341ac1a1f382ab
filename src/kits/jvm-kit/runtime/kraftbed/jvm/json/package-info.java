/** The lines of JSON that a core sends to the simulator. */
package kraftbed.jvm.json;
