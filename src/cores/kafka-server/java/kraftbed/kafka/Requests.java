package kraftbed.kafka;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import kraftbed.kit.Describer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Names the requests and responses on one end of a connection, with the errors of each response. */
public final class Requests implements Describer {
    private final boolean isClient;
    private final Frames outgoing = new Frames();
    private final Frames incoming = new Frames();
    private final Queue<RequestHeader> unanswered = new ArrayDeque<>();

    /** Cuts one direction into frames, each of which begins with its length. */
    private static final class Frames {
        private ByteBuffer rest = ByteBuffer.allocate(0);

        List<ByteBuffer> add(ByteBuffer bytes) {
            rest = ByteBuffer.allocate(rest.remaining() + bytes.remaining()).put(rest).put(bytes).flip();
            List<ByteBuffer> frames = new ArrayList<>();
            while (rest.remaining() >= Integer.BYTES
                && rest.remaining() - Integer.BYTES >= rest.getInt(rest.position())) {
                int length = rest.getInt();
                frames.add(rest.slice(rest.position(), length));
                rest.position(rest.position() + length);
            }
            return frames;
        }
    }

    public Requests(boolean isClient) {
        this.isClient = isClient;
    }

    @Override
    public String sent(ByteBuffer bytes) {
        if (!bytes.hasRemaining()) {
            return null;
        }
        List<ByteBuffer> frames = outgoing.add(bytes);
        return frames.isEmpty() ? "a part of a " + (isClient ? "request" : "response") : frames.stream()
            .map(frame -> isClient ? name(RequestHeader.parse(frame), "request") : response(frame))
            .collect(Collectors.joining("; "));
    }

    @Override
    public void received(ByteBuffer bytes) {
        if (!isClient) {
            incoming.add(bytes).forEach(frame -> unanswered.add(RequestHeader.parse(frame)));
        }
    }

    private String response(ByteBuffer frame) {
        // A Produce request with acks=0 gets no response.
        RequestHeader request = unanswered.remove();
        while (request.correlationId() != frame.getInt(0)) {
            request = unanswered.remove();
        }
        String errors = AbstractResponse.parseResponse(frame, request).errorCounts().keySet().stream()
            .filter(error -> error != Errors.NONE).map(Errors::name).sorted().collect(Collectors.joining(", "));
        return name(request, "response") + (errors.isEmpty() ? "" : ": " + errors);
    }

    /** Both Raft and the brokers fetch, and Kafka's names of clients tell them apart. */
    private static String name(RequestHeader request, String kind) {
        boolean isOfMetadata =
            request.apiKey() == ApiKeys.FETCH && String.valueOf(request.clientId()).startsWith("raft-client");
        String name = request.apiKey().name + " " + kind + " " + request.correlationId();
        return isOfMetadata ? name + " for metadata" : name;
    }
}
