package kraftbed.kafka.events;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.common.story.Batch;
import kraftbed.kafka.common.story.BrokerEvent;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** Reports the changes of each replica's log. */
public final class Partitions {
    private Partitions() { }

    @Around({"org.apache.kafka.storage.internals.log.LocalLog.append", "kafka.log.LocalLog.append"})
    public static Object append(Invocation call) throws Throwable {
        call.proceed();
        Object records = call.arguments()[call.arguments().length - 1];
        report(call.receiver(), Release.isAtLeast(4, 0) ? "dir" : "_dir", partition -> isOfMetadata(partition)
            ? Stream.of() : Batch.all(partition.topic(), records).stream().map(batch -> appended(partition, batch)));
        return null;
    }

    @Around("org.apache.kafka.storage.internals.log.ProducerStateManager.onLogStartOffsetIncremented")
    public static Object moveStart(Invocation call) throws Throwable {
        long start = (long) call.arguments()[0];
        report(call.receiver(), "logDir", partition -> start == 0 ? Stream.of()
            : Stream.of(at("log_starts", partition, start)
            .text("deletes the records of " + partition + " below offset " + start)));
        return call.proceed();
    }

    @Around({"org.apache.kafka.storage.internals.log.UnifiedLog.replaceSegments",
        "kafka.log.UnifiedLog.replaceSegments"})
    public static Object compact(Invocation call) throws Throwable {
        Object partition = valueOf(call.receiver(), "localLog", "topicPartition");
        Remarks.add(() -> new BrokerEvent("remark").about(List.of(Subject.partition(partition)))
            .text("compacts its log of " + partition));
        return call.proceed();
    }

    public static void onHighWatermark(ProducerStateManager producers, long offset) {
        report(producers, "logDir", it -> isOfMetadata(it) ? Stream.of() : Stream.of(at("high_watermark", it, offset)));
    }

    public static void onLoaded(Object loader, long end) {
        report(loader, "dir", partition -> Stream.of(at("log_ends", partition, end)
            .text("opens its log " + valueOf(loader, "dir") + ", which ends at offset " + end)));
    }

    public static void onTruncated(Object log, long before, long end) {
        report(log, Release.isAtLeast(4, 0) ? "dir" : "_dir", partition -> before == end ? Stream.of()
            : Stream.of(at("log_ends", partition, end)
                .text("truncates its log of " + partition + ": the end moves from offset " + before + " to " + end)));
    }

    private static BrokerEvent appended(TopicPartition partition, Batch batch) {
        return at("appended", partition, batch.offset()).with("epoch", batch.leaderEpoch()).about(batch.subjects())
            .with("records", batch.items().stream().map(it -> List.of(it.offset(), it.label())).toList())
            .text("appends " + batch.words() + batch.producer() + " to " + partition + " at offset " + batch.offset()
                + " in leader epoch " + batch.leaderEpoch());
    }

    private static BrokerEvent at(String event, TopicPartition partition, Object offset) {
        return new BrokerEvent(event).with("partition", partition.toString()).with("offset", offset);
    }

    private static boolean isOfMetadata(TopicPartition partition) {
        return partition.topic().equals(Topic.CLUSTER_METADATA_TOPIC_NAME);
    }

    /** Reports nothing for a deleted log, or for the copy that a move between log folders makes. */
    private static void report(Object log, String folderField, Function<TopicPartition, Stream<BrokerEvent>> events) {
        BrokerEvent.report(() -> {
            var partition = (TopicPartition) valueOf(log, "topicPartition");
            return valueOf(log, folderField).toString().endsWith("/" + partition) ? events.apply(partition)
                : Stream.of();
        });
    }
}
