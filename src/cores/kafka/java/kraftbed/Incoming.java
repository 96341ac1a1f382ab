package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftUtil;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The connections that peers open. Like Kafka's socket server it answers ApiVersions itself, takes the next request of a connection after
 * the response to the one before, and closes a connection on which it cannot understand a request.
 *
 * <p>A Fetch response names a range of a segment, and the network thread reads that range when it sends the response. If that is late, the
 * core may have truncated the segment and appended other records (KAFKA-18723).
 */
final class Incoming {
    /** A response that the network thread sends at a later time. A connection has at most one. A cure keeps its frame as it was made. */
    private record Late(long at, int connection, Send response, ByteBuffer made) { }

    /** A response that waits for the end of a stall. */
    private record Held(int connection, Supplier<Send> response, ByteBuffer made) { }

    private final Function<RaftRequest.Inbound, CompletionStage<ApiMessage>> handler;
    private final Outputs outputs;
    private final Time clock;
    private final ListenerName listener;
    /** Requests without a response, the one that is being handled first. */
    private final Map<Integer, Deque<ByteBuffer>> connections = new HashMap<>();
    private final PriorityQueue<Late> late = new PriorityQueue<>(Comparator.comparingLong(Late::at).thenComparingInt(Late::connection));
    /** The time from a response with records to its sending, in milliseconds. */
    private final IntSupplier sendDelay;
    /** The most bytes of a snapshot in one response. Kafka has no setting for it before 4.3. */
    private final int chunkBytes;
    /** By connection: the Fetch requests in a row that were refused. */
    private final Map<Integer, Integer> refusals = new HashMap<>();
    private final boolean slowsSearches;
    private final Cures cures;
    private final Map<ApiKeys, Integer> versionsMax;
    /** The network thread sends no records during a stall. */
    private final Stall stall;
    private final List<Held> stalled = new ArrayList<>();
    private final SplittableRandom random;
    /** The first piece of a snapshot. Most snapshots are smaller than the scenario's limit. */
    private final int firstChunkBytes;
    /** While stalls are possible, the pieces are late, so that a download outlasts later snapshots. */
    private final int chunkDelayMsMax;

    Incoming(Function<RaftRequest.Inbound, CompletionStage<ApiMessage>> handler, Outputs outputs, Clock clock, ListenerName listener,
        IntSupplier sendDelay, Start start, Cures cures, Uses uses, SplittableRandom random) {
        versionsMax = uses.have(Use.OLD_REQUESTS) && !start.mayChangeVoters() && start.hosts.isEmpty() ? OLD : Map.of();
        this.handler = handler;
        this.chunkBytes = (int) start.number("snapshot_chunk_bytes", Integer.MAX_VALUE);
        this.slowsSearches = start.mayChangeVoters();
        this.cures = cures;
        this.sendDelay = sendDelay;
        this.outputs = outputs;
        this.clock = clock;
        this.listener = listener;
        this.random = random;
        stall = new Stall("network thread", 16, start, clock, random.split());
        firstChunkBytes = start.randomFaultsMs() > 0 ? 16 << random.nextInt(4) : chunkBytes;
        chunkDelayMsMax = (int) start.number("request_timeout_ms", 0) / 2;
    }

    void onOpened(int connection) {
        connections.put(connection, new ArrayDeque<>());
    }

    void onClosed(int connection) {
        connections.remove(connection);
    }

    void onFrame(int connection, ByteBuffer request) {
        Deque<ByteBuffer> requests = connections.get(connection);
        if (requests == null)
            return;
        requests.add(request);
        if (requests.size() == 1)
            handle(connection, request);
    }

    void sendDue() {
        if (!stall.isOn()) {
            stalled.forEach(held -> late.add(new Late(stall.end(), held.connection, held.response.get(), held.made)));
            stalled.clear();
        }
        while (!late.isEmpty() && late.peek().at <= clock.milliseconds()) {
            Late due = late.poll();
            send(due.connection, due.response, due.made);
        }
    }

    /** A former leader may have replaced the records that its responses name. A random end of the stall would mostly miss this moment. */
    void onAppendAsFollower() {
        if (stalled.stream().anyMatch(held -> connections.containsKey(held.connection) && frameOf(held.response.get()) != null))
            stall.endEarly();
    }

    /** Returns whether the network thread has begun a stall, which it does for most resignations while stalls are possible. */
    boolean tryStall() {
        return random.nextInt(4) > 0 && stall.tryBegin();
    }

    boolean isStalled() {
        return stall.isOn();
    }

    /** Whether the network thread stalls, and no response waits for it yet. */
    boolean isStalledIdle() {
        return stall.isOn() && stalled.isEmpty();
    }

    long deadline() {
        return Math.min(late.isEmpty() ? Node.NEVER : late.peek().at, stall.isOn() || !stalled.isEmpty() ? stall.end() : Node.NEVER);
    }

    private void handle(int connection, ByteBuffer request) {
        try {
            RequestHeader header = RequestHeader.parse(request);
            ApiKeys api = header.apiKey();
            if (api == ApiKeys.API_VERSIONS) {
                respond(connection, header, offer(header.apiVersion()));
                return;
            }
            if (!APIS.contains(api) || !api.isVersionSupported(header.apiVersion()))
                throw new UnsupportedVersionException(api + " " + header.apiVersion());
            ApiMessage data = Versions.parseRequest(header, request);
            if (data instanceof FetchSnapshotRequestData chunk)
                chunk.setMaxBytes(Math.min(chunk.maxBytes(), bytesMax(chunk)));
            RaftRequest.Inbound inbound =
                new RaftRequest.Inbound(listener, header.correlationId(), header.apiVersion(), data, clock.milliseconds());
            // Like ControllerApis, this answers with an error if the core's response cannot be written.
            handler.apply(inbound).thenAccept(response -> respond(connection, header, response)).exceptionally(error -> {
                LoggerFactory.getLogger(Incoming.class).error("Unexpected error handling request {}: {}", api, error.toString());
                respond(connection, header, RaftUtil.errorResponse(api, Errors.forException(error)));
                return null;
            });
        } catch (InvalidRequestException | UnsupportedVersionException error) {
            close(connection, error);
        }
    }

    /** Unless stalls are possible, the pieces double, so that a large snapshot needs few more than the judge expects. */
    private int bytesMax(FetchSnapshotRequestData request) {
        long position = request.topics().stream().flatMap(topic -> topic.partitions().stream())
            .mapToLong(partition -> partition.position()).max().orElse(0);
        return (int) Math.min(chunkBytes, firstChunkBytes + (stall.isPossible() ? 0 : Math.max(0, position)));
    }

    private void respond(int connection, RequestHeader header, ApiMessage body) {
        // A peer that asks in an unknown version of ApiVersions understands version 0.
        short version = header.apiKey().isVersionSupported(header.apiVersion()) ? header.apiVersion() : 0;
        ResponseHeader head = new ResponseHeader(header.correlationId(), header.apiKey().responseHeaderVersion(version));
        if (cures.has(Cure.FILL_SNAPSHOT_REFUSALS) && body instanceof FetchSnapshotResponseData chunk)
            chunk.topics().stream().flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() != 0 && partition.unalignedRecords() == null)
                .forEach(partition -> {
                    partition.setUnalignedRecords(FetchResponse.recordsOrFail(new FetchResponseData.PartitionData()));
                    cures.report(Cure.FILL_SNAPSHOT_REFUSALS, "snapshot_refusal_cannot_be_sent", "fail to write its refusal of FetchSnapshot");
                });
        Send response = SendBuilder.buildResponseSend(head, body, version);
        int delayMs = hasRecords(body) ? sendDelay.getAsInt() : 0;
        if (body instanceof FetchSnapshotResponseData && stall.isPossible())
            delayMs = random.nextInt(chunkDelayMsMax + 1);
        // Kafka looks for a leader without a backoff. A quorum that stays without one would cost millions of messages.
        if (slowsSearches && body instanceof FetchResponseData fetched
            && refusals.compute(connection, (key, count) -> !isRefusal(fetched) ? 0 : count == null ? 1 : count + 1) > QUICK_REFUSALS)
            delayMs = REFUSAL_DELAY_MS;
        boolean isHeld = hasRecords(body) && stall.delaysWork();
        if (!isHeld && delayMs == 0) {
            send(connection, response, null);
            return;
        }
        Supplier<Send> again = () -> SendBuilder.buildResponseSend(head, body, version);
        ByteBuffer made = cures.has(Cure.SEND_AT_ONCE) && hasRecords(body) ? frameOf(again.get()) : null;
        if (isHeld)
            stalled.add(new Held(connection, again, made));
        else
            late.add(new Late(clock.milliseconds() + delayMs, connection, response, made));
    }

    private void send(int connection, Send response, ByteBuffer made) {
        Deque<ByteBuffer> requests = connections.get(connection);
        if (requests == null)
            return;
        try {
            ByteBuffer frame = FrameBuffer.of(response);
            if (made != null && !made.equals(frame)) {
                frame = made;
                cures.report(Cure.SEND_AT_ONCE, "late_response_has_other_records", "send other records than its core has chosen");
            }
            outputs.tell("frame", "connection", connection, "bytes", frame);
        } catch (IOException | KafkaException truncated) {
            close(connection, truncated);
            return;
        }
        requests.remove();
        if (!requests.isEmpty())
            handle(connection, requests.peek());
    }

    private void close(int connection, Exception cause) {
        LoggerFactory.getLogger(Incoming.class).warn("Closing connection {}", connection, cause);
        connections.remove(connection);
        outputs.tell("close", "connection", connection);
    }

    /** Null if the segment no longer has the range of the records. */
    private static ByteBuffer frameOf(Send response) {
        try {
            return FrameBuffer.of(response);
        } catch (IOException | KafkaException truncated) {
            return null;
        }
    }

    static boolean hasRecords(ApiMessage body) {
        return body instanceof FetchResponseData fetched && fetched.responses().stream().flatMap(topic -> topic.partitions().stream())
            .anyMatch(partition -> partition.records() != null && partition.records().sizeInBytes() > 0);
    }

    private static boolean isRefusal(FetchResponseData fetched) {
        return fetched.responses().stream().flatMap(topic -> topic.partitions().stream()).anyMatch(partition -> partition.errorCode() != 0);
    }

    private ApiVersionsResponseData offer(short version) {
        boolean isUnderstood = ApiKeys.API_VERSIONS.isVersionSupported(version);
        ApiVersionsResponseData offer = new ApiVersionsResponseData();
        offer.setErrorCode(isUnderstood ? Errors.NONE.code() : Errors.UNSUPPORTED_VERSION.code());
        for (ApiKeys api : APIS)
            offer.apiKeys().add(api.toApiVersion(false).orElseThrow());
        versionsMax.forEach((api, most) -> offer.apiKeys().find(api.id).setMaxVersion(most.shortValue()));
        // A leader adds only a voter that names this feature. Before version 4, a range must not begin at 0.
        if (isUnderstood && version >= 4)
            offer.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey().setName("kraft.version").setMaxVersion((short) 1));
        return offer;
    }

    /** The versions before KIP-853. Vote keeps its own, because the judge expects pre-votes among equal cores. */
    private static final Map<ApiKeys, Integer> OLD =
        Map.of(ApiKeys.FETCH, 14, ApiKeys.FETCH_SNAPSHOT, 0, ApiKeys.BEGIN_QUORUM_EPOCH, 0, ApiKeys.END_QUORUM_EPOCH, 0);
    private static final int QUICK_REFUSALS = 5;
    private static final int REFUSAL_DELAY_MS = 50;
    /** The core handles all but the last. */
    private static final List<ApiKeys> APIS = List.of(ApiKeys.FETCH, ApiKeys.API_VERSIONS, ApiKeys.VOTE, ApiKeys.BEGIN_QUORUM_EPOCH,
        ApiKeys.END_QUORUM_EPOCH, ApiKeys.DESCRIBE_QUORUM, ApiKeys.FETCH_SNAPSHOT, ApiKeys.ADD_RAFT_VOTER, ApiKeys.REMOVE_RAFT_VOTER,
        ApiKeys.UPDATE_RAFT_VOTER, ApiKeys.UPDATE_FEATURES);
}
