package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

import kraftbed.disk.Folder;

import java.util.Random;
import java.util.SplittableRandom;

/** Kafka's own log and quorum-state on the node's simulated disk, with the cures that concern them. */
final class Storage {
    /** The least that a user can set. Segments of a short run end by their age, and not by their size. */
    static final int SEGMENT_BYTES = 8 << 20;
    /** The default of metadata.log.segment.ms, a week. */
    private static final long SEGMENT_MS_DEFAULT = 604_800_000;
    private static final long NO_LIMIT = -1;

    final Tasks tasks;
    final ElectionFile elections;
    final Snapshots snapshots;
    /** Kafka's RaftLog, which is called ReplicatedLog before 4.3. */
    final Object log;
    /** Those of the core, from its construction on. */
    Voters voters;
    private final Folder folder;

    /** Recovers the log from the files of the message. */
    Storage(Message start, Clock clock, Random random, Outputs outputs, Cures cures, SplittableRandom situations) {
        JsonNode settings = start.settings;
        folder = new Folder(start.files, outputs::tell, cures);
        enter();
        tasks = new Tasks(clock, random, cures);
        elections = new ElectionFile(cures);
        long segmentMs = random.nextBoolean() ? SEGMENT_MS_DEFAULT : 500 + random.nextInt(5000);
        Object kafkas = Versions.log(start.node, settings.path("segment_ms").asLong(segmentMs),
            settings.path("retention_bytes").asLong(NO_LIMIT), settings.path("retention_ms").asLong(NO_LIMIT), clock,
            tasks);
        if (cures.has(Cure.SYNC_ON_START) && start.files.keySet().stream().anyMatch(name -> name.endsWith(".log")))
            Versions.callLog(kafkas, "flush", true);
        LogCures cured = new LogCures(cures, kafkas, outputs, () -> voters);
        snapshots = new Snapshots(start, tasks, outputs, cures, situations);
        log = Versions.asLog((method, values) -> snapshots.afterCall(kafkas, method, cured.call(method, values)));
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
