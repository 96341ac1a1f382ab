package kraftbed;

import org.apache.kafka.common.KafkaException;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Supplier;

/** The cures that stand between the core and its log. */
final class LogCures {
    /** The leader's last append, as far as Kafka has synced it. */
    private enum Append { SYNCED, WRITTEN, SYNCED_BY_CURE }

    private final Cures cures;
    private final Object log;
    private final Outputs outputs;
    private final Supplier<Voters> voters;
    private Append append = Append.SYNCED;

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
            case "createNewSnapshotUnchecked" -> truncateBeforeDownload(arguments[0]);
            case "lastFetchedEpoch" -> {
                return lastEpoch(method);
            }
            default -> { }
        }
        Object result = method.invoke(log, arguments);
        if (name.equals("truncateToEndOffset") && cures.has(Cure.REREAD_VOTERS))
            voters.get().rewind((long) result);
        if (name.equals("truncateToLatestSnapshot") && (boolean) result && cures.has(Cure.REREAD_VOTERS))
            voters.get().rewind(-1);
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

    private void truncateBeforeDownload(Object snapshot) {
        if (!cures.has(Cure.TRUNCATE_BEFORE_DOWNLOAD)
                || (int) Versions.callLog(log, "lastFetchedEpoch") <= (int) Versions.invoke(snapshot, "epoch"))
            return;
        long end = (long) Versions.callLog(log, "truncateToEndOffset", snapshot);
        if (cures.has(Cure.REREAD_VOTERS))
            voters.get().rewind(end);
    }

    private Object lastEpoch(Method lastFetchedEpoch) throws ReflectiveOperationException {
        try {
            return lastFetchedEpoch.invoke(log);
        } catch (InvocationTargetException noEpoch) {
            if (!cures.has(Cure.EPOCH_FROM_SNAPSHOT) || !(noEpoch.getCause() instanceof KafkaException))
                throw noEpoch;
            Object end = Versions.invoke(Versions.callLog(log, "endOffset"), "offset");
            Object snapshot = ((Optional<?>) Versions.callLog(log, "latestSnapshotId"))
                .filter(id -> Versions.invoke(id, "offset").equals(end)).orElseThrow(() -> noEpoch);
            cures.report(Cure.EPOCH_FROM_SNAPSHOT, "truncation_leaves_no_epoch", "exit without a last epoch");
            return Versions.invoke(snapshot, "epoch");
        }
    }
}
