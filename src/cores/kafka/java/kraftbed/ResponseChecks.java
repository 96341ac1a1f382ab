package kraftbed;

import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

import java.util.ArrayList;
import java.util.List;

/** Checks the size of the core's responses, and that a request waits only with a reason (KIP-595, KIP-853). */
final class ResponseChecks {
    private static final boolean FETCH_HAS_HIGH_WATERMARK = Versions.has(FetchPartition.class, "highWatermark");

    private static final class Open {
        private final ApiMessage request;
        /** The first time at which the core waited, and had not answered. */
        private long parkedAt = Node.NEVER;

        Open(ApiMessage request) {
            this.request = request;
        }
    }

    private final List<Open> open = new ArrayList<>();

    void onRequest(ApiMessage request) {
        open.add(new Open(request));
    }

    void onResponse(ApiMessage request, ApiMessage response) {
        open.removeIf(it -> it.request == request);
        if (request instanceof FetchRequestData fetch && response instanceof FetchResponseData fetched)
            fetched.responses().forEach(topic -> topic.partitions().forEach(it -> checkSize(it, fetch.maxBytes())));
        if (request instanceof FetchSnapshotRequestData fetch && response instanceof FetchSnapshotResponseData chunk)
            chunk.topics().forEach(topic -> topic.partitions().forEach(it -> checkSize(it, fetch.maxBytes())));
    }

    void onIdle(KafkaRaftClient<?> core, QuorumState quorum, long now) {
        Contract.check(quorum.isLeader() || !awaitsChange(), "a former leader answers the pending change of voters",
            "the request still waits");
        for (Open it : open) {
            if (!(it.request instanceof FetchRequestData fetch))
                continue;
            it.parkedAt = Math.min(it.parkedAt, now);
            Contract.check(now - it.parkedAt <= fetch.maxWaitMs(), "a Fetch is answered within its MaxWaitMs",
                "it has waited %d ms, and the limit is %d", now - it.parkedAt, fetch.maxWaitMs());
            checkReason(fetch.topics().get(0).partitions().get(0), core, quorum);
        }
    }

    boolean awaitsChange() {
        for (Open it : open) {
            if (it.request instanceof AddRaftVoterRequestData || it.request instanceof RemoveRaftVoterRequestData)
                return true;
        }
        return false;
    }

    private static void checkReason(FetchPartition fetch, KafkaRaftClient<?> core, QuorumState quorum) {
        // A leader that learns of a later epoch from a candidate lets its Fetch requests expire.
        if (fetch.currentLeaderEpoch() < quorum.epoch() && !quorum.isFollower())
            return;
        Contract.checkEqual("a Fetch waits only at the leader", View.role(quorum), "leader");
        Contract.checkEqual("a Fetch waits only at the end of the log", fetch.fetchOffset(), core.logEndOffset());
        if (FETCH_HAS_HIGH_WATERMARK) {
            long known = (long) Versions.invoke(fetch, "highWatermark");
            long committed = core.highWatermark().orElse(-1);
            Contract.check(known >= committed, "a Fetch waits only if the replica knows the high watermark",
                "it knows %d, and the leader has %d", known, committed);
        }
    }

    private static void checkSize(FetchResponseData.PartitionData partition, int bytesMax) {
        int bytes = FetchResponse.recordsSize(partition);
        if (!Versions.HAS_FETCH_LIMITS || bytes == 0 || bytes < bytesMax)
            return;
        var batches = FetchResponse.recordsOrFail(partition).batchIterator();
        Contract.check(batches.hasNext() && bytes <= Math.max(bytesMax, batches.next().sizeInBytes()),
            "a Fetch response has one whole batch, and more only within MaxBytes",
            "it has %d bytes, and the limit is %d", bytes, bytesMax);
    }

    private static void checkSize(FetchSnapshotResponseData.PartitionSnapshot partition, int bytesMax) {
        int bytes = partition.errorCode() == 0 ? partition.unalignedRecords().sizeInBytes() : 0;
        Contract.check(bytes <= bytesMax, "a FetchSnapshot response stays within MaxBytes",
            "it has %d bytes, and the limit is %d", bytes, bytesMax);
    }
}
