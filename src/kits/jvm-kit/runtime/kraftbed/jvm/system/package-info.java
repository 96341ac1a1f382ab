/** What the JVM and the operating system tell a process: time, random numbers, memory, MXBeans and exits. */
package kraftbed.jvm.system;
