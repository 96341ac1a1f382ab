/**
 * The part of the kit that is added to the JDK's module java.base. A package uses only those in the rows below it:
 *
 * <pre>
 * files
 * network
 * descriptors   classes
 * system
 * threads
 * jdk           json
 * </pre>
 *
 * <p>One real thread runs all simulated threads, each a {@link kraftbed.jvm.threads.Fiber}, one at a time. A {@link
 * kraftbed.jvm.threads.NodeProcess} is one start of a node, with its own threads, clocks, statics, files and sockets.
 * The classes named {@code ...Hooks} replace the JDK's native methods, so its own Java code for channels, selectors and
 * files runs as it is.
 *
 * <p>Each process initializes the program's classes itself; see {@link kraftbed.jvm.classes.Statics}. Most classes of
 * the JDK are initialized once in a JVM, in whichever run uses them first. Such code must not affect that run: it
 * belongs to a <em>neutral</em> process, whose clock stands still and whose outputs are dropped. The same holds for
 * code that only some replays execute, such as the formatting of log lines.
 */
package kraftbed.jvm;
