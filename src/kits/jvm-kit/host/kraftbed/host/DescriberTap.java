package kraftbed.host;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.network.Network;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Describer;

/** Passes the bytes of one connection to the adapter's {@link Describer}, until the describer throws an exception. */
final class DescriberTap implements Network.Tap {
    private final Machine machine;
    private final Answer answer;
    private final Map<String, Long> sentAt = new LinkedHashMap<>();
    /** Null if the connection gets no further description. */
    private Describer describer;

    DescriberTap(Machine machine, Answer answer, Supplier<Describer> create) {
        this.machine = machine;
        this.answer = answer;
        describer = machine.observe("the description of a connection", () -> Sim.quietly(create));
    }

    @Override
    public String sent(ByteBuffer bytes) {
        String text = ask(it -> it.sent(bytes));
        if (text != null && ask(Describer::traced) instanceof List<?> outputs) {
            outputs.forEach(answer::value);
        }
        unanswered();
        return text;
    }

    /** A describer has no clock, so a request gets its time when its name first appears. */
    @Override
    public Map<String, Long> unanswered() {
        List<String> names = Objects.requireNonNullElse(ask(Describer::unanswered), List.of());
        sentAt.keySet().retainAll(names);
        names.forEach(name -> sentAt.putIfAbsent(name, machine.process.now()));
        return sentAt;
    }

    @Override
    public void received(ByteBuffer bytes) {
        ask(it -> {
            it.received(bytes);
            return null;
        });
    }

    private <T> T ask(Function<Describer, T> question) {
        Describer asked = describer;
        describer = null;
        return asked == null ? null : machine.observe("the description of a connection", () -> {
            T result = Sim.quietly(() -> question.apply(asked));
            describer = asked;
            return result;
        });
    }
}
