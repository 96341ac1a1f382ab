package kraftbed.host;

import java.time.Duration;
import kraftbed.jvm.json.Answer;
import kraftbed.kit.Call;
import kraftbed.kit.Core;
import kraftbed.kit.Workload;
import kraftbed.protocol.Message;

/** The machine of a workload's client. */
final class ClientMachine<C> extends Machine {
    private final Workload.Parts<C> parts;
    private C client;
    /** The call that has not returned yet, even if the simulator has given up on it. */
    private Call running;

    ClientMachine(Core.Description core, Workload.Parts<C> parts, Conversation.World world, Message start, Answer to) {
        super(core, world, start, to);
        this.parts = parts;
    }

    @Override
    void start() { }

    @Override
    void handle(Message message) {
        String type = message.text("type");
        String name = type.equals("invoke") ? message.text("operation") : type;
        Call call = new Call(message.number("msg_id"), name, Duration.ofMillis(message.number("timeout_ms")));
        if (running != null) {
            answerError(call.number(), REFUSED, "the client is still in " + running);
            return;
        }
        Workload.Part<C> part = switch (type) {
            case "set_up" -> parts.setUp();
            case "check" -> parts.check();
            default -> parts.operations().get(name);
        };
        running = call;
        Thread thread = process.spawn(name, () -> run(part, call));
        deadline("the workload's " + name, call.timeout(), it -> it == thread);
        process.spawn("timeout", () -> interruptAfter(call.timeout(), thread));
    }

    private void run(Workload.Part<C> part, Call call) {
        try {
            client = client == null ? parts.connector().connect(this) : client;
            part.run(client, call);
            process.output("invoke_ok").number("in_reply_to", call.number()).text("text", call.description()).end();
        } catch (Exception e) {
            answerError(call.number(), UNKNOWN, call.description().isEmpty() ? "" + e : call.description() + ": " + e);
        } catch (Error e) {
            crash(describe(e));
        }
        running = null;
    }

    private static void interruptAfter(Duration timeout, Thread thread) {
        try {
            thread.join(Math.max(1, timeout.toMillis()));
            thread.interrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
