package kraftbed.kafka.common.story;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;

/** The requests in flight on the client's end of one connection. */
final class OpenRequests {
    /** By correlation id, the oldest first. */
    private final Map<Integer, String> names = new LinkedHashMap<>();

    void onRequest(ByteBuffer whole) {
        ByteBuffer frame = whole.duplicate();
        RequestHeader header = RequestHeader.parse(frame);
        if (header.apiKey() != ApiKeys.PRODUCE
            || new ProduceRequestData(new ByteBufferAccessor(frame), header.apiVersion()).acks() != 0) {
            names.put(header.correlationId(), header.apiKey().name + " request " + header.correlationId());
        }
    }

    void onResponse(ByteBuffer frame) {
        if (frame.remaining() >= Integer.BYTES) {
            names.remove(frame.getInt(0));
        }
    }

    List<String> names() {
        return List.copyOf(names.values());
    }
}
