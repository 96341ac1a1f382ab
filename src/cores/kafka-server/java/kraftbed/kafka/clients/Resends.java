package kraftbed.kafka.clients;

import kraftbed.kit.Node;

/**
 * Recognises the one duplicate that Kafka documents for an idempotent producer. After a batch has expired, a broker
 * refuses the next one as out of order, and the producer sends that one again in a new epoch. A copy from a lost
 * connection may still arrive in the old epoch. No fix exists, so each such record may be in the log once more.
 */
public final class Resends {
    private Resends() { }

    public static void onLogLine(Node node, String format, Object[] arguments) {
        RecordWriter writer = format.startsWith("[Producer ") ? Run.of(node).writers.get(format.split("[=,\\]]")[1])
            : null;
        if (writer != null && format.contains("ProducerId set to")) {
            writer.afterNewEpoch();
        } else if (writer != null && format.contains("Got error produce response")
            && format.contains("attempts left")) {
            String partition = arguments[1].toString();
            String error = arguments[3].toString();
            if (error.contains("Disconnected")) {
                writer.onDisconnect(partition);
            } else if (error.startsWith("OUT_OF_ORDER") && writer.expired.contains(partition)) {
                writer.refused.add(partition);
            }
        }
    }
}
