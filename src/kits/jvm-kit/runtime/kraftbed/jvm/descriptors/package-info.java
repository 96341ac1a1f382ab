/** What files and sockets share: file descriptors, selectors, and the standard streams. */
package kraftbed.jvm.descriptors;
