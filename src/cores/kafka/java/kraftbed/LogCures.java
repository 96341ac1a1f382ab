package kraftbed;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.requests.FetchResponse;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Supplier;

/** The cures that stand between the core and its log. */
final class LogCures {
    /** The types of the control records KRaftVersionRecord and VotersRecord. */
    private static final short KRAFT_VERSION = 5;
    private static final short KRAFT_VOTERS = 6;

    /** The leader's last append, as far as Kafka has synced it. */
    private enum Append { SYNCED, WRITTEN, SYNCED_BY_CURE }

    private final Cures cures;
    private final Object log;
    private final Outputs outputs;
    private final Supplier<Voters> voters;
    private Append append = Append.SYNCED;
    /** The offset up to which the core had looked for voter records when its log was last cut or replaced. */
    private long readBeforeCut = -1;
    /** Whether the core has installed a snapshot that ends at or below that offset, and has not opened it. */
    private boolean isInstallUnread;

    LogCures(Cures cures, Object log, Outputs outputs, Supplier<Voters> voters) {
        this.cures = cures;
        this.log = log;
        this.outputs = outputs;
        this.voters = voters;
    }

    /** Passes a call of the core on to its log. */
    Object call(Method method, Object[] arguments) throws ReflectiveOperationException {
        String name = method.getName();
        switch (name) {
            // If Kafka never syncs what the cure has synced early, that is another mistake, and the cure stops.
            case "appendAsLeader" -> append = append == Append.SYNCED ? Append.WRITTEN : append;
            case "flush" -> append = Append.SYNCED;
            case "updateHighWatermark" -> syncBeforeCommit();
            case "latestSnapshot" -> isInstallUnread = false;
            // This is the last call of an install.
            case "highWatermark" -> readInstalledVoters();
            case "createNewSnapshotUnchecked" -> {
                if (truncatesToSnapshot(arguments[0]))
                    return Optional.empty();
            }
            case "lastFetchedEpoch" -> {
                return lastEpoch(method);
            }
            default -> { }
        }
        Object result = method.invoke(log, arguments);
        switch (name) {
            case "truncateToEndOffset", "truncateTo" -> onCut();
            case "truncateToLatestSnapshot" -> {
                if ((boolean) result) {
                    onCut();
                    isInstallUnread = readBeforeCut >= end();
                }
            }
            case "appendAsLeader", "appendAsFollower" -> readAppendedVoters(arguments[0]);
            default -> { }
        }
        return result;
    }

    private void syncBeforeCommit() {
        if (append != Append.WRITTEN || !cures.has(Cure.SYNC_ON_APPEND) || !voters.get().areOnly(cures.node))
            return;
        // The leader has the new high watermark already, and has told it to no listener and no peer.
        outputs.withoutView(() -> Versions.callLog(log, "flush", false));
        append = Append.SYNCED_BY_CURE;
        cures.report(Cure.SYNC_ON_APPEND, "single_voter_commits_before_it_syncs", "commit before it syncs");
    }

    /** Returns whether the log then ends with the offered snapshot. No download could replace such a log. */
    private boolean truncatesToSnapshot(Object snapshot) {
        int epoch = (int) Versions.invoke(snapshot, "epoch");
        if (!cures.has(Cure.TRUNCATE_BEFORE_DOWNLOAD) || !hasEpochAbove(epoch))
            return false;
        cures.report(Cure.TRUNCATE_BEFORE_DOWNLOAD, "diverged_follower_fails_to_install",
            "download a snapshot of an earlier epoch than its log has, and exit");
        long end = (long) Versions.callLog(log, "truncateToEndOffset", snapshot);
        voters.get().forgetFrom(end);
        onCut();
        return end == (long) Versions.invoke(snapshot, "offset") && hasEpochAbove(epoch - 1);
    }

    /** A log without epochs has none, and may throw: truncation_leaves_no_epoch. */
    private boolean hasEpochAbove(int epoch) {
        try {
            return (int) Versions.callLog(log, "lastFetchedEpoch") > epoch;
        } catch (KafkaException noEpoch) {
            return false;
        }
    }

    private void onCut() {
        if (cures.has(Cure.REREAD_VOTERS))
            readBeforeCut = voters.get().firstUnread();
    }

    private void readInstalledVoters() {
        if (!isInstallUnread)
            return;
        isInstallUnread = false;
        if (voters.get().tryReadAgain())
            cures.report(Cure.REREAD_VOTERS, "truncation_hides_voter_changes",
                "overlook the voters of the snapshot that it has installed");
    }

    /** The package of Records depends on the version, so the cast does not name the class. */
    private void readAppendedVoters(Object records) {
        if (readBeforeCut < 0 || voters.get().firstUnread() != readBeforeCut)
            return;
        var type = FetchResponse.recordsOrFail(new FetchResponseData.PartitionData()).getClass();
        for (var batch : type.cast(records).batches()) {
            if (!batch.isControlBatch() || batch.lastOffset() >= Math.min(readBeforeCut, end()))
                continue;
            for (var control : batch) {
                short kind = control.key().getShort(control.key().position() + Short.BYTES);
                if (kind == KRAFT_VERSION || kind == KRAFT_VOTERS) {
                    voters.get().rewind(batch.baseOffset());
                    cures.report(Cure.REREAD_VOTERS, "truncation_hides_voter_changes",
                        "overlook a voter record below the former end of its log");
                    return;
                }
            }
        }
    }

    private Object lastEpoch(Method lastFetchedEpoch) throws ReflectiveOperationException {
        try {
            return lastFetchedEpoch.invoke(log);
        } catch (InvocationTargetException noEpoch) {
            if (!cures.has(Cure.EPOCH_FROM_SNAPSHOT) || !(noEpoch.getCause() instanceof KafkaException))
                throw noEpoch;
            Object snapshot = ((Optional<?>) Versions.callLog(log, "latestSnapshotId"))
                .filter(id -> (long) Versions.invoke(id, "offset") == end()).orElseThrow(() -> noEpoch);
            cures.report(Cure.EPOCH_FROM_SNAPSHOT, "truncation_leaves_no_epoch", "exit without a last epoch");
            return Versions.invoke(snapshot, "epoch");
        }
    }

    private long end() {
        return (long) Versions.invoke(Versions.callLog(log, "endOffset"), "offset");
    }
}
