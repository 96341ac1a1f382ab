package kraftbed.protocol;

import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A JSON object of the simulator. A missing number is 0, and a missing list or object is empty. */
public record Message(Map<String, Object> fields) {
    public boolean has(String name) {
        return fields.containsKey(name);
    }

    public String text(String name) {
        return (String) fields.get(name);
    }

    public long number(String name) {
        return fields.get(name) instanceof Long number ? number : 0;
    }

    public boolean isOn(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    public byte[] bytes(String name) {
        return text(name) == null ? null : Base64.getDecoder().decode(text(name));
    }

    public List<Integer> nodes(String name) {
        return list(name).stream().map(node -> ((Long) node).intValue()).toList();
    }

    public List<String> texts(String name) {
        return list(name).stream().map(String.class::cast).toList();
    }

    public Message message(String name) {
        return fields.get(name) instanceof Message message ? message : new Message(Map.of());
    }

    public List<Message> messages(String name) {
        return list(name).stream().map(Message.class::cast).toList();
    }

    private List<?> list(String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }
}
