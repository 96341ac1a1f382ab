package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

import kraftbed.disk.Cures;
import kraftbed.disk.Folder;

import java.util.Random;

/** Kafka's own log and quorum-state on the node's simulated disk, with the cures that concern them. */
final class Storage {
    /** The least that a user can set. Segments of a short run end by their age, and not by their size. */
    static final int SEGMENT_BYTES = 8 << 20;
    /** The default of metadata.log.segment.ms, a week. */
    private static final long SEGMENT_MS_DEFAULT = 604_800_000;
    private static final int TASK_LAG_MS_MAX = 20;
    private static final long NO_LIMIT = -1;

    final Tasks tasks;
    final ElectionFile elections;
    final Snapshots snapshots;
    /** Kafka's RaftLog, which is called ReplicatedLog before 4.3. */
    final Object log;
    /** Those of the core, from its initialization on. */
    Voters voters;
    private final Folder folder;

    /** Recovers the log from the files of the message. */
    Storage(Message start, Clock clock, Random random, Outputs outputs) {
        JsonNode settings = start.settings;
        folder = new Folder(start.files, outputs::tell, new Cures(name -> settings.path(name).asBoolean()));
        enter();
        // A cure: a truncation leaves it to a task to rewrite the epoch checkpoint.
        tasks = new Tasks(clock, random, settings.path("tasks_at_once").asBoolean() ? 0 : TASK_LAG_MS_MAX);
        elections = new ElectionFile(settings);
        long segmentMs = random.nextBoolean() ? SEGMENT_MS_DEFAULT : 500 + random.nextInt(5000);
        Object kafkas = Versions.log(start.node, settings.path("segment_ms").asLong(segmentMs),
            settings.path("retention_bytes").asLong(NO_LIMIT), settings.path("retention_ms").asLong(NO_LIMIT), clock,
            tasks);
        // Another: Kafka counts on what a restarted node has read from its log, whether or not the disk holds it.
        if (settings.path("sync_on_start").asBoolean())
            Versions.flush(kafkas);
        // Another: a leader without followers counts a record as committed, and only then syncs it.
        // A leader of two can become that with its append.
        int few = start.mayChangeVoters() ? 2 : 1;
        boolean syncs = settings.path("sync_on_append").asBoolean();
        Object synced = !syncs ? kafkas : Versions.after(kafkas, "appendAsLeader", info -> {
            if (voters.keys().size() <= few)
                Versions.flush(kafkas);
        });
        Object cured = settings.path("reread_voters").asBoolean() ? rereading(synced) : synced;
        snapshots = new Snapshots(settings, tasks, outputs);
        log = snapshots.isOn ? Versions.asLog((method, values) -> snapshots.onCall(cured, method, values)) : cured;
    }

    /** Another cure: the core looks for voter records in all that replaces the truncated end of its log. */
    private Object rereading(Object log) {
        Object truncating = Versions.after(log, "truncateToEndOffset", end -> voters.rewind((long) end));
        return Versions.after(truncating, "truncateToLatestSnapshot", isReplaced -> {
            if ((boolean) isReplaced)
                voters.rewind(-1);
        });
    }

    /** Must be called before any code of Kafka's runs for this node. */
    void enter() {
        folder.enter();
    }

    /** In the order of Kafka's RaftManager. */
    void close() throws Exception {
        tasks.shutdown();
        ((AutoCloseable) log).close();
    }
}
