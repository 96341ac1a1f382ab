package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.assertFails;
import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static kraftbed.jvm.files.Calls.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** A write that a fault fails leaves the file as it was. */
class FaultsTest {
    private final TestNode node = new TestNode(file("log", "old"));

    @Test
    void faultFailsOneWrite() {
        node.disk.failNextWrite(true);
        node.run(() -> {
            OpenFile log = open("log");
            assertFails(Errno.EIO, () -> log.write(bytes("bad")));
            assertEquals("old", read("log"));
            log.write(bytes("new"));
        });
        node.assertOutputs("write_failed file=log error=io", "write file=log at=0 bytes=new");
        assertTrue(node.disk.hasFailed());
    }

    @Test
    void fullDiskRefusesNewFilesAndNewBlocks() {
        node.disk.fill(1);
        node.run(() -> {
            assertFails(Errno.ENOSPC, () -> open("new", OpenFile.CREATE));
            assertFails(Errno.ENOENT, () -> read("new"));
            assertFails(Errno.ENOSPC, () -> open("log").writeAt(4095, bytes("xy")));
            assertEquals("old", read("log"));
        });
        node.assertOutputs("write_failed file=new error=no_space", "write_failed file=log error=no_space");
        assertTrue(node.disk.hasFailed());
    }

    @Test
    void fullDiskTakesWritesWithinTheLastBlock() {
        node.disk.fill(1);
        node.run(() -> open("log").writeAt(4095, bytes("x")));
        node.assertOutputs("write file=log at=4095 bytes=x");
        assertFalse(node.disk.hasFailed());
    }

    /** The protocol has no name for such a file. */
    @Test
    void faultsSpareARemovedFile() {
        node.disk.fill(1);
        node.disk.failNextWrite(true);
        node.run(() -> {
            OpenFile log = open("log");
            node.disk.remove("log");
            log.writeAt(5000, bytes("x"));
        });
        node.assertOutputs("remove file=log");
    }
}
