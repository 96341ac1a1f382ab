package kraftbed;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A message of the simulator. Each type has some of the fields. */
final class Message {
    String type = "";
    int world;
    int node;
    long now;
    long seed;
    final List<Integer> voters = new ArrayList<>(0);
    final List<Integer> observers = new ArrayList<>(0);
    JsonNode settings = MissingNode.getInstance();
    final Map<String, byte[]> files = new HashMap<>(0);
    /** The files, and whether the names, are not durable. A real process cannot know that; it is for cures. */
    private List<String> unsynced;
    boolean hasUnsyncedNames = true;
    String cluster = "kraftbed";
    String directory;
    /** The hosts of all nodes by id, and of the bootstrap servers. Both are empty in a run whose addresses never vary. */
    final List<String> hosts = new ArrayList<>(0);
    final List<String> bootstrapHosts = new ArrayList<>(0);
    String advertisedHost;
    int connection;
    int operation;
    int limit;
    /** A frame, or the value of a record. */
    byte[] bytes;
    /** The end of a snapshot, and its records. */
    long end;
    final List<byte[]> values = new ArrayList<>(0);

    /** Reads a message behind its opening brace. */
    static Message read(JsonParser json) throws IOException {
        Message message = new Message();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            message.readField(name, json);
        }
        return message;
    }

    Stream<Integer> nodes() {
        return Stream.concat(voters.stream(), observers.stream());
    }

    /** Without the feature unsynced_files, that may be any file. */
    Collection<String> unsyncedFiles() {
        return unsynced == null ? files.keySet() : unsynced;
    }

    boolean mayChangeVoters() {
        return settings.path("voters").asBoolean();
    }

    /** The time until which the run has random partitions or pauses, or 0. Only such runs draw the rarer situations. */
    long randomFaultsMs() {
        return settings.path("random_faults_ms").asLong(0);
    }

    private void readField(String name, JsonParser json) throws IOException {
        switch (name) {
            case "type" -> type = json.getText();
            case "world" -> world = json.getIntValue();
            case "node" -> node = json.getIntValue();
            case "now" -> now = json.getLongValue();
            case "seed" -> seed = json.getLongValue();
            case "voters", "observers" -> {
                while (json.nextToken() != JsonToken.END_ARRAY)
                    (name.equals("voters") ? voters : observers).add(json.getIntValue());
            }
            case "settings" -> settings = json.readValueAsTree();
            case "files" -> {
                while (json.nextToken() == JsonToken.FIELD_NAME) {
                    String file = json.currentName();
                    json.nextToken();
                    files.put(file, bytes(json));
                }
            }
            case "unsynced" -> {
                unsynced = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY)
                    unsynced.add(json.getText());
            }
            case "unsynced_names" -> hasUnsyncedNames = json.getBooleanValue();
            case "cluster_id" -> cluster = json.getText();
            case "directory_id" -> directory = json.getText();
            case "hosts", "bootstrap_hosts" -> {
                while (json.nextToken() != JsonToken.END_ARRAY)
                    (name.equals("hosts") ? hosts : bootstrapHosts).add(json.getText());
            }
            case "advertised_host" -> advertisedHost = json.getText();
            case "connection" -> connection = json.getIntValue();
            case "msg_id" -> operation = json.getIntValue();
            case "limit" -> limit = json.getIntValue();
            case "bytes", "value" -> bytes = bytes(json);
            case "end" -> end = json.getLongValue();
            case "values" -> {
                while (json.nextToken() != JsonToken.END_ARRAY)
                    values.add(bytes(json));
            }
            default -> json.skipChildren();
        }
    }

    /** The JDK decodes faster than Jackson. */
    private static byte[] bytes(JsonParser json) throws IOException {
        return Base64.getDecoder().decode(json.getText());
    }
}
