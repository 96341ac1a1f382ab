/** The addresses, interfaces, TCP sockets and pipes of a process. */
package kraftbed.jvm.network;
