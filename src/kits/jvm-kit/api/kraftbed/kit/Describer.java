package kraftbed.kit;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * Reads the bytes of one end of a connection, only when a run is recorded. It must change nothing else. An exception
 * ends the description of the connection, with a warning in the log.
 */
public interface Describer {
    /** Returns the words for these bytes in the trace, or null. They may hold any part of any number of messages. */
    String sent(ByteBuffer bytes);

    /** Outputs for the trace about the bytes that {@link #sent} has just described, as in {@link Node#trace}. */
    default List<Map<String, Object>> traced() {
        return List.of();
    }

    default void received(ByteBuffer bytes) { }

    /** A distinct name for each request that this end has sent, and that awaits its response. A hang shows them. */
    default List<String> unanswered() {
        return List.of();
    }
}
