package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static kraftbed.jvm.files.Calls.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.FileDescriptor;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import kraftbed.jvm.descriptors.Descriptors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** Changes of mapped memory become ordinary writes before any call could notice them. */
class MappingsTest {
    /** The JDK's numbers of the modes. */
    private static final int SHARED = 1;
    private static final int PRIVATE = 2;
    private static final int LENGTH = 6;

    private final TestNode node = new TestNode(file("index", "abcdef"));

    @AfterEach
    void freeMemory() {
        node.process.discard();
    }

    /** So a kill between two steps keeps the changes. */
    @Test
    void changesOfAStepLeaveAsOneWriteAtItsEnd() {
        node.run(() -> {
            ByteBuffer index = map(SHARED, 0);
            put(index, 3, "D");
            put(index, 1, "B");
        });
        node.assertOutputs("write file=index at=1 bytes=BcD");
    }

    @Test
    void unchangedBytesAreNotWritten() {
        node.run(() -> put(map(SHARED, 0), 1, "bc"));
        node.assertOutputs();
    }

    @Test
    void changesPrecedeACrash() {
        node.start(() -> {
            put(map(SHARED, 0), 0, "A");
            node.process.crash("bug");
        });
        node.assertOutputs("write file=index at=0 bytes=A", "crashed text=bug");
    }

    @Test
    void changesPrecedeASync() {
        CompletableFuture<Void> writer = node.start(() -> {
            ByteBuffer index = map(SHARED, 2);
            put(index, 1, "D");
            Mappings.force(null, addressOf(index), index.capacity());
        });
        node.assertOutputs("write file=index at=3 bytes=D", "begin_sync file=index id=1 metadata=false");
        assertFalse(writer.isDone());
    }

    @Test
    void changesPrecedeAnUnmap() {
        node.run(() -> {
            ByteBuffer index = map(SHARED, 0);
            put(index, 0, "A");
            Mappings.unmap(addressOf(index), LENGTH);
            put(index, 1, "B");
        });
        node.assertOutputs("write file=index at=0 bytes=A");
    }

    @Test
    void mappingAndFileSeeEachOthersWrites() {
        node.run(() -> {
            ByteBuffer index = map(SHARED, 2);
            put(index, 3, "F");
            assertEquals("abcdeF", read("index"));
            put(index, 2, "E");
            open("index").writeAt(1, bytes("BC"));
            assertEquals("CdEF", contentOf(index));
        });
        node.assertOutputs(
            "write file=index at=5 bytes=F", "write file=index at=4 bytes=E", "write file=index at=1 bytes=BC");
    }

    @Test
    void secondMappingSeesAChangeAtOnce() {
        node.run(() -> {
            ByteBuffer first = map(SHARED, 0);
            ByteBuffer second = map(SHARED, 2);
            put(first, 2, "C");
            assertEquals("Cdef", contentOf(second));
        });
    }

    @Test
    void privateMappingNeverReachesTheFile() {
        node.run(() -> {
            put(map(PRIVATE, 0), 0, "A");
            assertEquals("abcdef", read("index"));
        });
        node.assertOutputs();
    }

    /** A view such as a LongBuffer writes without a call of the kit. */
    @Test
    void changesThroughAViewAreFoundAgainAndAgain() {
        node.run(() -> {
            ByteBuffer index = map(SHARED, 0);
            Mappings.beforeView(index);
            index.put(5, (byte) 'F');
            assertEquals("abcdeF", read("index"));
            index.put(4, (byte) 'E');
            assertEquals("abcdEF", read("index"));
        });
    }

    @Test
    void truncatedBytesDoNotComeBackInAMapping() {
        node.run(() -> {
            ByteBuffer index = map(SHARED, 0);
            put(index, 4, "E");
            open("index").resize(2);
            open("index").resize(LENGTH);
            assertEquals("ab\0\0\0\0", contentOf(index));
        });
        node.assertOutputs(
            "write file=index at=4 bytes=E", "truncate file=index length=2", "truncate file=index length=6");
    }

    /** Maps the file from this position to its end. */
    @SuppressWarnings("restricted")
    private static ByteBuffer map(int mode, int position) throws Errno {
        FileDescriptor descriptor = new FileDescriptor();
        Descriptors.setNumber(descriptor, Descriptors.add(open("index")));
        long address = Mappings.map(descriptor, mode, position, LENGTH - position, false);
        return MemorySegment.ofAddress(address).reinterpret(LENGTH - position).asByteBuffer();
    }

    /** As in the rewritten JDK. */
    private static void put(ByteBuffer buffer, int index, String text) {
        Mappings.beforeChange(buffer, index, text.length());
        buffer.put(index, bytes(text));
        Mappings.afterChange();
    }

    private static String contentOf(ByteBuffer buffer) {
        return StandardCharsets.UTF_8.decode(buffer.duplicate()).toString();
    }

    private static long addressOf(ByteBuffer buffer) {
        return MemorySegment.ofBuffer(buffer).address();
    }
}
