package kraftbed.jvm.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.foreign.Arena;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;
import sun.nio.fs.Errno;

/** Short forms of file calls, and of the files with which a node starts. */
final class Calls {
    private Calls() { }

    static Disk.Found file(String path, String content) {
        return new Disk.Found(path, false, null, content.length(), Map.of(0L, bytes(content)));
    }

    static Disk.Found directory(String path) {
        return new Disk.Found(path, true, null, 0, Map.of());
    }

    /** For reads and writes. */
    static OpenFile open(String path) throws Errno {
        return open(path, OpenFile.READ_WRITE);
    }

    static OpenFile open(String path, int flags) throws Errno {
        return OpenFile.open(path, flags, 0666);
    }

    static String read(String path) throws Errno {
        return text(open(path, 0).read(Integer.MAX_VALUE));
    }

    /** A path as the JDK passes it to a system call. */
    static long address(String path) {
        return Arena.global().allocateFrom(path).address();
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    static void assertFails(int error, Executable call) {
        assertEquals(Errno.textOf(error), Errno.textOf(assertThrows(Errno.class, call).number()));
    }
}
