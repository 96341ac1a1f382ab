package kraftbed.disk;

import kraftbed.Cure;
import kraftbed.Cures;

import java.nio.ByteBuffer;
import java.util.List;

/** The cures for findings about Kafka's segments. They act on the disk, so Kafka's code stays as it is. */
final class DiskCures {
    private static final String SEGMENT = ".log";
    private static final String SNAPSHOT = ".checkpoint";
    /** Places in the header of a record batch, which begins with its offset. */
    private static final int LENGTH_AT = 8;
    private static final int LENGTH_END = 12;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int HEADER_BYTES = 61;

    private final Cures cures;

    DiskCures(Cures cures) {
        this.cures = cures;
    }

    void afterTruncation(Inode file) {
        if (cures.has(Cure.SYNC_ON_TRUNCATE) && file.name.endsWith(SEGMENT))
            file.sync();
    }

    /** Kafka renames a segment before it removes it. */
    void afterRename(Folder folder, String former) {
        if (cures.has(Cure.SYNC_ON_TRUNCATE) && former.endsWith(SEGMENT))
            folder.syncNames();
    }

    void beforeRecovery(Folder folder) {
        List<String> names = folder.list(Folder.PATH).stream().map(path -> path.getFileName().toString()).toList();
        if (cures.has(Cure.SYNC_NAMES_ON_START) && names.stream().anyMatch(name -> name.endsWith(SNAPSHOT)))
            folder.syncNames();
        if (cures.has(Cure.REPEAT_INSTALL))
            removeSegmentOfInstall(folder, names);
    }

    /**
     * Removes an empty last segment that begins at the end of a snapshot, unless it is the only one. Kafka then sees
     * that the snapshot is ahead of the log, and replaces the log again.
     */
    private static void removeSegmentOfInstall(Folder folder, List<String> names) {
        List<String> segments = names.stream().filter(name -> name.endsWith(SEGMENT)).toList();
        if (segments.size() < 2)
            return;
        String last = segments.get(segments.size() - 1);
        String prefix = last.replace(SEGMENT, "-");
        boolean hasSnapshot = names.stream().anyMatch(name -> name.startsWith(prefix) && name.endsWith(SNAPSHOT));
        if (hasSnapshot && folder.find(Folder.PATH.resolve(last)).length() == 0)
            folder.remove(Folder.PATH.resolve(last));
    }

    /** Erases the length of the first batch with a wrong offset, so that Kafka's recovery ends the log there. */
    void beforeRecovery(Inode file) {
        if (!cures.has(Cure.CHECK_OFFSETS) || !file.name.endsWith(SEGMENT))
            return;
        long expected = Long.parseLong(file.name.substring(0, file.name.length() - SEGMENT.length()));
        ByteBuffer bytes = file.read(0, file.length());
        for (long at = 0; at + HEADER_BYTES <= file.length(); ) {
            int length = bytes.getInt((int) at + LENGTH_AT);
            if (length <= 0)
                return;
            if (bytes.getLong((int) at) != expected) {
                file.write(ByteBuffer.allocate(Integer.BYTES), at + LENGTH_AT);
                return;
            }
            expected += bytes.getInt((int) at + LAST_OFFSET_DELTA_AT) + 1;
            at += LENGTH_END + (long) length;
        }
    }
}
