package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.assertFails;
import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static kraftbed.jvm.files.Calls.read;
import static kraftbed.jvm.files.Calls.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.FileDescriptor;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** Reads, writes and truncations. The outputs let the simulator keep the same bytes as the process. */
class ContentTest {
    private final TestNode node = new TestNode(file("log", "abcdef"));

    @Test
    void onlyCallsWithoutAnOffsetMoveThePosition() {
        node.run(() -> {
            OpenFile log = open("log");
            assertEquals("ab", text(log.read(2)));
            log.writeAt(5, bytes("FG"));
            log.write(bytes("C"));
            assertEquals("a", text(log.readAt(0, 1)));
            assertEquals("deFG", text(log.read(10)));
            assertEquals("", text(log.read(10)));
        });
        node.assertOutputs("write file=log at=5 bytes=FG", "write file=log at=2 bytes=C");
    }

    @Test
    void appendIgnoresPositionsAndOffsets() {
        node.run(() -> {
            OpenFile appending = open("log", OpenFile.WRITE_ONLY | OpenFile.APPEND);
            appending.write(bytes("g"));
            open("log").writeAt(7, bytes("h"));
            appending.writeAt(0, bytes("i"));
            assertEquals("abcdefghi", read("log"));
        });
        node.assertOutputs(
            "write file=log at=6 bytes=g", "write file=log at=7 bytes=h", "write file=log at=8 bytes=i");
    }

    @Test
    void truncatedBytesDoNotComeBack() {
        node.run(() -> {
            OpenFile log = open("log");
            log.resize(2);
            log.resize(4);
            assertEquals("ab\0\0", read("log"));
            log.writeAt(5, bytes("x"));
            assertEquals("ab\0\0\0x", read("log"));
        });
        node.assertOutputs("truncate file=log length=2", "truncate file=log length=4", "write file=log at=5 bytes=x");
    }

    /** A power loss can leave such a file empty. */
    @Test
    void overwritingIsATruncationAndAWrite() {
        node.run(() -> open("log", OpenFile.WRITE_ONLY | OpenFile.CREATE | OpenFile.TRUNCATE).write(bytes("new")));
        node.assertOutputs("truncate file=log length=0", "write file=log at=0 bytes=new");
    }

    @Test
    void callsThatChangeNothingHaveNoOutput() {
        node.run(() -> {
            OpenFile log = open("log", OpenFile.READ_WRITE | OpenFile.CREATE);
            log.writeAt(100, new byte[0]);
            log.resize(6);
            assertEquals("abcdef", read("log"));
        });
        node.assertOutputs();
    }

    @Test
    void modeOfTheOpenFileLimitsItsCalls() {
        node.run(() -> {
            assertFails(Errno.EBADF, () -> open("log", 0).write(bytes("x")));
            assertFails(Errno.EINVAL, () -> open("log", 0).resize(0));
            assertFails(Errno.EBADF, () -> open("log", OpenFile.WRITE_ONLY).read(1));
            assertFails(Errno.EINVAL, () -> open("log").resize(-1));
            assertFails(Errno.EISDIR, () -> read("tmp"));
        });
        node.assertOutputs();
    }

    @Test
    void streamKeepsItsPositionWithinAShortenedFile() {
        node.run(() -> {
            FileDescriptor stream = new FileDescriptor();
            StreamHooks.openRandom(stream, "log", 2);
            StreamHooks.seek(stream, 5);
            StreamHooks.setLength(stream, 3);
            StreamHooks.writeByte(stream, 'x');
            assertEquals(-1, StreamHooks.readByte(stream));
            StreamHooks.close(stream);
            assertThrows(IOException.class, () -> StreamHooks.readByte(stream));
        });
        node.assertOutputs("truncate file=log length=3", "write file=log at=3 bytes=x");
    }

    @Test
    void writeSetsTheTimeOfTheFileAndARemovalThatOfItsDirectory() {
        node.run(() -> {
            open("log").write(bytes("x"));
            assertEquals(node.process.wallClock(), node.disk.find("log").modifiedMs);
            assertNotEquals(node.process.wallClock(), node.disk.find("/").modifiedMs);
            node.disk.remove("log");
            assertEquals(node.process.wallClock(), node.disk.find("/").modifiedMs);
        });
    }
}
