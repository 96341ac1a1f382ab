package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SyncedRecordsTest {
    private static final String LOG = "/data/orders-0";

    private final FakeRun run = new FakeRun();

    @BeforeEach
    void syncTenRecords() {
        SyncedRecords.onLoaded(LOG, 0);
        SyncedRecords.beginSync(LOG, 10).run();
    }

    @Test
    void aRestartMustKeepTheSyncedRecords() {
        SyncedRecords.onLoaded(LOG, 10);
        SyncedRecords.onLoaded(LOG, 9);
        assertEquals(List.of("a restart keeps the records that the replica has synced: /data/orders-0 was synced up to "
            + "offset 10, and ends at offset 9 after the restart"), run.failures);
    }

    @Test
    void onlyTheFurthestFinishedSyncCounts() {
        SyncedRecords.beginSync(LOG, 20);
        SyncedRecords.beginSync(LOG, 5).run();
        assertOwes(LOG, 10);
    }

    @Test
    void aTruncationLowersWhatIsOwedAlsoDuringASync() {
        Runnable onSynced = SyncedRecords.beginSync(LOG, 20);
        SyncedRecords.beginChange(LOG).accept(LOG, 6);
        onSynced.run();
        assertOwes(LOG, 6);
    }

    @Test
    void nothingIsOwedAfterAStopInsideATruncation() {
        SyncedRecords.beginChange(LOG);
        assertOwesNothing(LOG);
    }

    @Test
    void aRenamedLogOwesTheSameUnlessItIsDeleted() {
        SyncedRecords.beginChange(LOG).accept("/other/orders-0", 15);
        assertOwesNothing(LOG);
        assertOwes("/other/orders-0", 10);
        SyncedRecords.beginChange("/other/orders-0").accept("/other/orders-0.1-delete", 15);
        assertOwesNothing("/other/orders-0.1-delete");
    }

    @Test
    void onlyTheNodesOwnEmptyDiskExcusesALoss() {
        run.id = 1;
        SyncedRecords.onEmptyDisk();
        run.id = 0;
        assertOwes(LOG, 10);
        SyncedRecords.onEmptyDisk();
        assertOwesNothing(LOG);
    }

    @Test
    void aDamagedFileExcusesALossAndADiskErrorDoesNot() {
        run.hasDiskError = true;
        assertOwes(LOG, 10);
        run.flags.add("after_damage");
        assertOwesNothing(LOG);
    }

    private void assertOwes(String folder, long end) {
        assertTrue(passes(folder, end));
        assertFalse(passes(folder, end - 1));
    }

    private void assertOwesNothing(String folder) {
        assertTrue(passes(folder, 0));
    }

    private boolean passes(String folder, long loadedEnd) {
        run.failures.clear();
        SyncedRecords.onLoaded(folder, loadedEnd);
        return run.failures.isEmpty();
    }
}
