package example;

import java.io.IOException;
import java.nio.file.Path;
import kraftbed.kit.Intercepts;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/** Ratis syncs its files, but not their folders. Without these syncs, a simulated power loss can take its whole log. */
public final class FolderSyncs {
    private FolderSyncs() { }

    @Intercepts
    public static void persist(RaftStorageMetadataFile file, RaftStorageMetadata termAndVote) throws IOException {
        file.persist(termAndVote);
        syncFolders();
    }

    @Intercepts
    public static void flush(SegmentedRaftLogOutputStream segment) throws IOException {
        segment.flush();
        syncFolders();
    }

    private static void syncFolders() throws IOException {
        for (Path folder = Path.of("/" + Adapter.GROUP, "current"); folder != null; folder = folder.getParent()) {
            Table.sync(folder);
        }
    }
}
