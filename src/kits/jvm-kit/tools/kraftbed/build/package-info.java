/** Builds the kit and its cores: rewrites the classes of the JDK and of a server, so that they call the runtime. */
package kraftbed.build;
