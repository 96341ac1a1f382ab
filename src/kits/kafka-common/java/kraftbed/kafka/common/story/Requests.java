package kraftbed.kafka.common.story;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Describer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Names the requests and responses on one end of a connection, with their errors and their content. */
public final class Requests implements Describer {
    private final boolean isClient;
    private final Frames outgoing = new Frames();
    private final Frames incoming = new Frames();
    private final Queue<Message> unanswered = new ArrayDeque<>();
    private final OpenRequests open = new OpenRequests();
    /** The messages that the last sent bytes have completed. */
    private List<Message> messages = List.of();

    /** A response has the header of its request. */
    private record Message(RequestHeader header, String errors, List<Content> parts) {
        static Message parseRequest(ByteBuffer frame) {
            RequestHeader header = RequestHeader.parse(frame);
            // A client may try a version of this request that the server cannot read.
            if (header.apiKey() == ApiKeys.API_VERSIONS) {
                return new Message(header, "", List.of());
            }
            ApiMessage body = header.apiKey().messageType.newRequest();
            body.read(new ByteBufferAccessor(frame), header.apiVersion());
            return new Message(header, "", Content.ofRequest(body));
        }
    }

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
        messages = outgoing.add(bytes).stream().map(it -> isClient ? request(it) : response(it)).toList();
        return messages.isEmpty() ? "a part of a " + direction() : messages.stream()
            .map(this::words).collect(Collectors.joining("; "));
    }

    @Override
    public List<Map<String, Object>> traced() {
        return messages.stream().flatMap(message -> message.parts.stream().filter(it -> !it.subjects().isEmpty())
            .map(part -> new BrokerEvent("message").about(part.subjects())
                .with("kind", message.header.apiKey() == ApiKeys.FETCH ? "fetched" : direction())
                .with("words", name(message) + ": " + part.words()).fields)).toList();
    }

    @Override
    public void received(ByteBuffer bytes) {
        if (!isClient) {
            incoming.add(bytes).forEach(frame -> unanswered.add(Message.parseRequest(frame)));
        } else if (!open.names().isEmpty()) {
            incoming.add(bytes).forEach(open::onResponse);
        }
    }

    @Override
    public List<String> unanswered() {
        return open.names();
    }

    private Message request(ByteBuffer frame) {
        open.onRequest(frame);
        return Message.parseRequest(frame);
    }

    private Message response(ByteBuffer frame) {
        // A Produce request with acks=0 gets no response.
        Message request = unanswered.remove();
        while (request.header.correlationId() != frame.getInt(0)) {
            request = unanswered.remove();
        }
        AbstractResponse response = AbstractResponse.parseResponse(frame, request.header);
        String errors = response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE)
            .map(Errors::name).sorted().collect(Collectors.joining(", "));
        return new Message(request.header, errors,
            isOfMetadata(request.header) ? List.of() : Content.ofResponse(response.data(), errors, request.parts));
    }

    private String words(Message message) {
        String content = Stream.concat(Stream.of(message.errors), message.parts.stream().map(Content::words))
            .filter(it -> !it.isEmpty()).distinct().collect(Collectors.joining(", "));
        return name(message) + " " + message.header.correlationId()
            + (isOfMetadata(message.header) ? " for metadata" : "") + (content.isEmpty() ? "" : ": " + content);
    }

    private String name(Message message) {
        return message.header.apiKey().name + " " + direction();
    }

    private String direction() {
        return isClient ? "request" : "response";
    }

    /** Both Raft and the brokers fetch, and Kafka's names of clients tell them apart. */
    private static boolean isOfMetadata(RequestHeader request) {
        return request.apiKey() == ApiKeys.FETCH && String.valueOf(request.clientId()).startsWith("raft-client");
    }
}
