package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.assertFails;
import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.directory;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static kraftbed.jvm.files.Calls.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** A new process finds the files that the simulator has let survive. */
class MountTest {
    @Test
    void firstStartCreatesADurableTmp() {
        new TestNode().assertOutputs("make_directory file=tmp durable=true");
    }

    @Test
    void restartFindsItsFilesAndChangesNothing() {
        TestNode node = new TestNode(directory("tmp"), directory("data"), file("data/log", "kept"));
        node.assertOutputs();
        node.run(() -> assertEquals("kept", read("/data/log")));
    }

    @Test
    void lostSectorsReadAsZeros() {
        Disk.Found torn = new Disk.Found("log", false, null, 8, Map.of(0L, bytes("ab"), 4L, bytes("ef")));
        new TestNode(torn).run(() -> assertEquals("ab\0\0ef\0\0", read("log")));
    }

    @Test
    void hardLinksStayOneFile() {
        new TestNode(file("a", "old"), new Disk.Found("b", false, "a", 0, Map.of())).run(() -> {
            open("b").write(bytes("new"));
            assertEquals("new", read("a"));
        });
    }

    @Test
    void fileBeforeItsDirectoryIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> new TestNode(file("data/log", ""), directory("data")));
    }

    @Test
    void processesShareNoFiles() {
        TestNode first = new TestNode();
        TestNode second = new TestNode();
        first.run(() -> open("a", OpenFile.CREATE));
        second.run(() -> assertFails(Errno.ENOENT, () -> open("a")));
        first.run(() -> open("a"));
    }
}
