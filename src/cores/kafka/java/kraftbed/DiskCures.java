package kraftbed;

import kraftbed.disk.Folder;
import kraftbed.disk.Inode;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/** The cures for findings about Kafka's files. They know a cause by the files, and by the calls that change them. */
final class DiskCures implements Folder.Watcher {
    private static final String SEGMENT = ".log";
    private static final String SNAPSHOT = ".checkpoint";
    private static final String EPOCHS = "leader-epoch-checkpoint";
    /** The digits of the offset with which the name of a segment or a snapshot begins. */
    private static final int OFFSET_DIGITS = 20;
    /** Places in the header of a record batch, which begins with its offset. */
    private static final int LENGTH_AT = 8;
    private static final int EPOCH_AT = 12;
    private static final int CHECKSUM_AT = 17;
    private static final int CHECKSUM_END = 21;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int HEADER_BYTES = 61;

    /** Null until the scheduler exists. */
    Tasks tasks;
    private final Cures cures;
    private final Folder folder;
    private List<Inode> unsyncedSegments = List.of();
    /** Whether the latest snapshot is that of an earlier process, and its name may not be durable. */
    private boolean hasUnsyncedSnapshot;
    /** Whether the log has lost its first segment since the last sync of the directory. */
    private boolean hasUnsyncedRemoval;

    DiskCures(Cures cures, Folder folder) {
        this.cures = cures;
        this.folder = folder;
    }

    /** Gets the files that the last process has left unsynced, and whether it has left such names. */
    void beforeRecovery(Collection<String> unsynced, boolean hasUnsyncedNames) {
        unsyncedSegments = folder.names(SEGMENT).stream().filter(unsynced::contains).map(this::file).toList();
        hasUnsyncedSnapshot = hasUnsyncedNames && folder.names(SNAPSHOT).stream().anyMatch(name -> offset(name) > 0);
        hasUnsyncedRemoval = hasUnsyncedNames && !folder.names(SEGMENT + ".deleted").isEmpty();
        if (cures.has(Cure.CHECK_OFFSETS))
            folder.names(SEGMENT).forEach(name -> eraseTornBatch(file(name)));
    }

    /** Whether the log has records that neither the last process nor this one has synced. */
    boolean hasUnsyncedRecords() {
        return unsyncedSegments.stream()
            .filter(file -> file.name() != null && file.name().endsWith(SEGMENT))
            .anyMatch(file -> file.isDirty() && file.length() > 0);
    }

    /** The end of the old log, if an empty segment at the end of a snapshot follows it after a hole. */
    OptionalLong endBeforeInstall() {
        List<String> segments = folder.names(SEGMENT);
        if (segments.size() < 2)
            return OptionalLong.empty();
        String last = segments.get(segments.size() - 1);
        if (file(last).length() > 0 || !hasSnapshotAt(offset(last)))
            return OptionalLong.empty();
        Inode old = file(segments.get(segments.size() - 2));
        List<ByteBuffer> batches = batches(old.read(0, old.length()));
        long end = batches.isEmpty() ? offset(old.name()) : end(batches.get(batches.size() - 1));
        return end < offset(last) ? OptionalLong.of(end) : OptionalLong.empty();
    }

    @Override public void afterSyncOfNames() {
        hasUnsyncedSnapshot = false;
        hasUnsyncedRemoval = false;
    }

    @Override public void beforeCreation(String name) {
        if (name.endsWith(SEGMENT) && hasSnapshotAt(offset(name)))
            syncSnapshotName();
    }

    /** Kafka renames a segment or a snapshot before it removes it. */
    @Override public void beforeRename(String name) {
        if (name.endsWith(SNAPSHOT) || isFirstSegment(name))
            syncSnapshotName();
        if (hasUnsyncedRemoval && isFirstSegment(name) && cures.has(Cure.SYNC_ON_TRUNCATE)) {
            folder.syncNames();
            cures.report(Cure.SYNC_ON_TRUNCATE, "cleaning_leaves_hole", "remove two segments without a sync between");
        }
    }

    @Override public void afterRename(String former) {
        if (isFirstSegment(former)) {
            hasUnsyncedRemoval = true;
        } else if (former.endsWith(SEGMENT) && cures.has(Cure.SYNC_ON_TRUNCATE)) {
            folder.syncNames();
            cures.report(Cure.SYNC_ON_TRUNCATE, "truncated_records_return", "not sync the removal of a later segment");
        }
    }

    @Override public void afterTruncation(Inode file) {
        if (cures.has(Cure.SYNC_ON_TRUNCATE) && file.name().endsWith(SEGMENT)) {
            file.sync();
            cures.report(Cure.SYNC_ON_TRUNCATE, "truncated_records_return", "not sync the truncation of a segment");
        }
    }

    @Override public void beforeWrite(Inode file, ByteBuffer bytes) {
        if (!cures.has(Cure.TASKS_AT_ONCE) || tasks == null || !file.name().endsWith(SEGMENT)
                || !tasks.hasCheckpoint())
            return;
        List<ByteBuffer> batches = batches(bytes.slice());
        if (batches.isEmpty() || !hasLaterEpochAt(batches.get(batches.size() - 1)))
            return;
        tasks.runCheckpoint();
        cures.report(Cure.TASKS_AT_ONCE, "stale_epoch_checkpoint",
            "append records to which its checkpoint gives a truncated epoch");
    }

    private void syncSnapshotName() {
        if (hasUnsyncedSnapshot && cures.has(Cure.SYNC_NAMES_ON_START)) {
            folder.syncNames();
            cures.report(Cure.SYNC_NAMES_ON_START, "recovery_trusts_unsynced_snapshot",
                "give up its log for a snapshot whose name it has not synced");
        }
    }

    /** Erases the length of an intact batch with a wrong offset, so that Kafka's recovery ends the log there. */
    private void eraseTornBatch(Inode segment) {
        long expected = offset(segment.name());
        long at = 0;
        for (ByteBuffer batch : batches(segment.read(0, segment.length()))) {
            if (batch.getLong(0) != expected) {
                CRC32C checksum = new CRC32C();
                checksum.update(batch.duplicate().position(CHECKSUM_END));
                if ((int) checksum.getValue() != batch.getInt(CHECKSUM_AT))
                    return;
                segment.write(ByteBuffer.allocate(Integer.BYTES), at + LENGTH_AT);
                cures.report(Cure.CHECK_OFFSETS, "recovery_accepts_torn_offset", "keep a batch with a wrong offset");
                return;
            }
            expected = end(batch);
            at += batch.limit();
        }
    }

    /** After two lines for its version and size, the checkpoint has a line with each epoch and its first offset. */
    private boolean hasLaterEpochAt(ByteBuffer batch) {
        Inode epochs = file(EPOCHS);
        return epochs != null && new String(epochs.copy(), StandardCharsets.UTF_8).lines().skip(2)
            .map(line -> line.split(" "))
            .anyMatch(it -> Integer.parseInt(it[0]) > batch.getInt(EPOCH_AT) && Long.parseLong(it[1]) < end(batch));
    }

    /** Whether it names a segment, and the folder has no earlier one. */
    private boolean isFirstSegment(String name) {
        return name.endsWith(SEGMENT) && folder.names(SEGMENT).stream().noneMatch(other -> other.compareTo(name) < 0);
    }

    private boolean hasSnapshotAt(long end) {
        return folder.names(SNAPSHOT).stream().anyMatch(name -> offset(name) == end);
    }

    private Inode file(String name) {
        return folder.find(Folder.PATH.resolve(name));
    }

    /** The whole batches at the beginning of these bytes. */
    private static List<ByteBuffer> batches(ByteBuffer bytes) {
        List<ByteBuffer> batches = new ArrayList<>();
        for (int at = 0; at + HEADER_BYTES <= bytes.limit(); ) {
            long size = EPOCH_AT + (long) bytes.getInt(at + LENGTH_AT);
            if (size < HEADER_BYTES || at + size > bytes.limit())
                break;
            batches.add(bytes.slice(at, (int) size));
            at += (int) size;
        }
        return batches;
    }

    private static long end(ByteBuffer batch) {
        return batch.getLong(0) + batch.getInt(LAST_OFFSET_DELTA_AT) + 1;
    }

    private static long offset(String name) {
        return Long.parseLong(name.substring(0, OFFSET_DIGITS));
    }
}
