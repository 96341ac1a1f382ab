package kraftbed.jvm.files;

import static kraftbed.jvm.files.Calls.address;
import static kraftbed.jvm.files.Calls.assertFails;
import static kraftbed.jvm.files.Calls.bytes;
import static kraftbed.jvm.files.Calls.directory;
import static kraftbed.jvm.files.Calls.file;
import static kraftbed.jvm.files.Calls.open;
import static kraftbed.jvm.files.Calls.read;
import static kraftbed.jvm.files.Calls.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sun.nio.fs.Errno;

/** Directories, links and renames behave as in Linux, and each change of a name is one output. */
class NamesTest {
    private final TestNode node = new TestNode(
        file("a", "first"), file("b", "second"), directory("empty"), directory("full"), file("full/c", "third"));
    private final Disk disk = node.disk;

    @Test
    void newFileIsAnEmptyWrite() {
        node.run(() -> {
            disk.create("/full/d", true, 0777);
            disk.create("/full/d/e", false, 0666);
        });
        node.assertOutputs("make_directory file=full/d", "write file=full/d/e at=0 bytes=");
    }

    @Test
    void outputsHaveNormalPaths() {
        node.run(() -> disk.remove("/../empty/..//full/./c"));
        node.assertOutputs("remove file=full/c");
    }

    @Test
    void badPathsFail() {
        node.run(() -> {
            assertFails(Errno.ENOENT, () -> disk.create("missing/d", false, 0666));
            assertFails(Errno.ENOTDIR, () -> disk.create("a/d", false, 0666));
            assertFails(Errno.EEXIST, () -> open("a", OpenFile.CREATE | OpenFile.EXCLUSIVE));
            assertFails(Errno.ENOENT, () -> disk.find("d".repeat(255)));
            assertFails(Errno.ENAMETOOLONG, () -> disk.find("d".repeat(256)));
            assertFails(Errno.EISDIR, () -> open("full"));
        });
        node.assertOutputs();
    }

    @Test
    void renameReplacesItsTargetInOneChange() {
        node.run(() -> {
            disk.rename("a", "b");
            assertEquals("first", read("b"));
            assertFails(Errno.ENOENT, () -> read("a"));
        });
        node.assertOutputs("rename file=a to=b");
    }

    @Test
    void openFileFollowsTheRenameOfItsDirectory() {
        node.run(() -> {
            OpenFile file = open("full/c");
            disk.rename("full", "empty");
            file.write(bytes("x"));
        });
        node.assertOutputs("rename file=full to=empty", "write file=empty/c at=0 bytes=x");
    }

    /** An output would change the file that has taken the name. */
    @Test
    void replacedFileStaysUsableWithoutOutputs() {
        node.run(() -> {
            OpenFile replaced = open("b");
            disk.rename("a", "b");
            replaced.write(bytes("S"));
            replaced.resize(3);
            replaced.sync(true);
            assertEquals("Sec", text(replaced.readAt(0, 10)));
        });
        node.assertOutputs("rename file=a to=b");
    }

    @Test
    void renameBetweenLinksOfOneFileDoesNothing() {
        node.run(() -> {
            disk.link("a", "d");
            disk.rename("a", "d");
            assertEquals("first", read("a"));
        });
        node.assertOutputs("link file=a to=d");
    }

    @Test
    void badRenamesChangeNothing() {
        node.run(() -> {
            assertFails(Errno.ENOENT, () -> disk.rename("missing", "a"));
            assertFails(Errno.EISDIR, () -> disk.rename("a", "empty"));
            assertFails(Errno.ENOTDIR, () -> disk.rename("empty", "a"));
            assertFails(Errno.ENOTEMPTY, () -> disk.rename("empty", "full"));
            assertFails(Errno.ENOTEMPTY, () -> disk.rename("full/c", "full"));
            assertFails(Errno.EINVAL, () -> disk.rename("full", "full/inside"));
        });
        node.assertOutputs();
    }

    @Test
    void fileLivesOnUnderItsOtherLink() {
        node.run(() -> {
            OpenFile file = open("a");
            disk.link("a", "full/d");
            disk.remove("a");
            file.write(bytes("F"));
            assertEquals("First", read("full/d"));
        });
        node.assertOutputs("link file=a to=full/d", "remove file=a", "write file=full/d at=0 bytes=F");
    }

    @Test
    void badLinksAndRemovalsChangeNothing() {
        node.run(() -> {
            assertFails(Errno.EEXIST, () -> disk.link("a", "b"));
            assertFails(Errno.EPERM, () -> disk.link("full", "d"));
            assertFails(Errno.ENOTEMPTY, () -> PathHooks.removeDirectory(address("full")));
            assertFails(Errno.ENOTDIR, () -> PathHooks.removeDirectory(address("a")));
            assertFails(Errno.EISDIR, () -> PathHooks.unlink(address("empty")));
            assertFails(Errno.EINVAL, () -> disk.remove("empty/."));
            assertFalse(FileHooks.delete(null, new File("full")));
        });
        node.assertOutputs();
    }

    /** A server must not rely on the order of a listing. */
    @Test
    void listingsDifferInOrder() {
        node.run(() -> {
            Set<List<String>> orders = new HashSet<>();
            for (int i = 0; i < 10; i++) {
                orders.add(List.of(disk.list("/")));
            }
            assertTrue(orders.size() > 1);
            orders.forEach(names -> assertEquals(Set.of("a", "b", "empty", "full", "tmp"), Set.copyOf(names)));
        });
    }

    @Test
    void devicesAreNoPartOfTheDisk() {
        node.run(() -> {
            open("/dev/null", OpenFile.WRITE_ONLY | OpenFile.TRUNCATE).write(bytes("gone"));
            assertEquals("", read("/dev/null"));
            assertEquals("\0\0", text(open("/dev/zero").read(2)));
            assertFails(Errno.EACCES, () -> disk.create("/dev/d", false, 0666));
            assertFails(Errno.EACCES, () -> disk.remove("/dev/null"));
            assertFails(Errno.EINVAL, () -> open("/dev/null").sync(true));
        });
        node.assertOutputs();
    }
}
