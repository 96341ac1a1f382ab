package kraftbed.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import kraftbed.jvm.json.Answer;
import kraftbed.kit.Core;
import kraftbed.protocol.Message;
import kraftbed.protocol.MessageReader;

/** A line of messages in, a line of answers out. kraftbed's src/adapters/PROTOCOL.md describes them. */
final class Conversation {
    private static final Set<String> TYPES = Set.of("start", "start_client", "tick", "frame", "opened", "closed",
        "synced", "sync_failed", "disk_full", "fail_write", "disk_ok", "stall_tasks", "resume_tasks", "end_pauses",
        "shutdown", "set_up", "put", "get", "get_local", "cas", "delete", "invoke", "check", "window");

    private final Core.Description core;
    private final Hello hello;
    private final Answer answer;
    private final Map<Long, World> worlds = new HashMap<>();

    /** One run: its machines by their ids, the memory that its clients share, and its faults. */
    record World(long number, Map<Long, Machine> machines, Map<Class<?>, Object> shared, FaultTimes faults) { }

    Conversation(Core.Description core, Hello hello, Answer answer) {
        this.answer = answer;
        this.core = core;
        this.hello = hello;
    }

    static void serve(InputStream from, OutputStream to, Answer answer, Consumer<Message> handler) throws IOException {
        MessageReader reader = new MessageReader(from);
        for (List<Message> line; (line = reader.nextLine()) != null;) {
            answer.open('[');
            line.forEach(handler);
            answer.close(']').send(to);
        }
    }

    void answer(Message message) {
        answer.open('{');
        switch (message.text("type")) {
            case "hello" -> answer.fields(hello.fields());
            case "end" -> {
                if (worlds.remove(message.number("world")) instanceof World world) {
                    world.machines.values().forEach(Machine::discard);
                }
            }
            default -> answerForNode(message);
        }
        answer.end();
    }

    private void answerForNode(Message message) {
        World world = worlds.computeIfAbsent(message.number("world"),
            number -> new World(number, new HashMap<>(), new HashMap<>(), new FaultTimes()));
        world.faults.follow(message);
        String type = message.text("type");
        long node = message.number("node");
        if (type.equals("kill") || type.startsWith("start")) {
            if (world.machines.remove(node) instanceof Machine former) {
                former.discard();
            }
            if (type.equals("kill")) {
                return;
            }
            world.machines.put(node, type.equals("start") ? new ServerMachine(core, world, message, answer)
                : new ClientMachine<>(core, core.workload().parts(), world, message, answer));
        }
        Machine machine = world.machines.get(node);
        if (type.equals("list_blocked")) {
            if (machine != null) {
                machine.dumpThreads(message.number("now"));
            }
        } else if (machine == null || !TYPES.contains(type)) {
            answer.text("type", "error").number("code", 10).text("text", "node " + node + " does not expect " + type);
        } else {
            machine.step(message);
        }
    }
}
