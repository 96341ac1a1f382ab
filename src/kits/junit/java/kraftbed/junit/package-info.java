/** Runs a project's JUnit tests in a simulated process, delays their threads, and tells the story of a failure. */
package kraftbed.junit;
