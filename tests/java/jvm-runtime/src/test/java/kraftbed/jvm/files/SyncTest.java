package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.assertFails;
import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.directory;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** A sync returns only after the simulator's answer, so a server cannot acknowledge bytes that a crash may take. */
class SyncTest {
    private final TestNode node = new TestNode(directory("data"), file("data/log", ""));

    @Test
    void syncFollowsItsWritesAndWaitsForTheAnswer() {
        CompletableFuture<Void> writer = node.start(() -> {
            OpenFile log = open("data/log");
            log.write(bytes("x"));
            log.sync(false);
        });
        node.assertOutputs("write file=data/log at=0 bytes=x", "begin_sync file=data/log id=1 metadata=false");
        node.step(() -> { });
        assertFalse(writer.isDone());
        node.step(() -> node.disk.onSynced(1, false));
        assertTrue(writer.isDone());
        assertFalse(node.disk.hasFailed());
    }

    @Test
    void answerEndsOnlyItsOwnSync() {
        CompletableFuture<Void> first = node.start(() -> open("data", 0).sync(true));
        node.assertOutputs("begin_sync file=data id=1 metadata=true");
        CompletableFuture<Void> second = node.start(() -> open("/", 0).sync(true));
        node.assertOutputs("begin_sync file=. id=2 metadata=true");
        node.step(() -> node.disk.onSynced(2, false));
        assertTrue(second.isDone());
        assertFalse(first.isDone());
    }

    /** An interrupt, an unpark and the end of a fault all wake a thread. */
    @Test
    void threadThatIsWokenWaitsOn() {
        CompletableFuture<Void> writer = node.start(() -> open("data/log").sync(false));
        node.step(() -> node.process.scheduler().stallThreads(0, 0));
        assertFalse(writer.isDone());
    }

    @Test
    void failedSyncIsAnErrorThatTheDiskRemembers() {
        CompletableFuture<Void> writer = node.start(() -> {
            assertFails(Errno.EIO, () -> open("data/log").sync(false));
            open("data/log").sync(false);
        });
        node.step(() -> node.disk.onSynced(1, true));
        node.step(() -> node.disk.onSynced(2, false));
        assertTrue(writer.isDone());
        assertTrue(node.disk.hasFailed());
    }

    @Test
    void synchronousFileSyncsAfterEachWrite() {
        node.start(() -> open("data/log", OpenFile.WRITE_ONLY | OpenFile.SYNC_DATA).write(bytes("x")));
        node.assertOutputs("write file=data/log at=0 bytes=x", "begin_sync file=data/log id=1 metadata=false");
        node.start(() -> open("data/log", OpenFile.WRITE_ONLY | OpenFile.SYNC_ALL).write(bytes("y")));
        node.assertOutputs("write file=data/log at=0 bytes=y", "begin_sync file=data/log id=2 metadata=true");
    }
}
