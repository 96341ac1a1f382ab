package kraftbed.kafka.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.common.release.Internals;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;

/** The topics that a member asks for: each topic is a name, or in a pattern one alternative. */
record Subscription(Kind kind, List<String> topics) {
    enum Kind { NAMES, PATTERN_OF_CLIENT, PATTERN_OF_BROKER }

    /** A name may be that of a topic which does not exist. */
    static Subscription draw(Run run, Kind kind) {
        List<String> all = new ArrayList<>(run.topics.keySet());
        all.addAll(kind == Kind.NAMES ? List.of(Names.SPARE) : List.of(Names.SPARE, Operator.EXTRA + ".*"));
        String first = Run.oneIn(2) ? Run.NUMBERS : Run.draw(all);
        return new Subscription(kind, all.stream().filter(it -> it.equals(first) || Run.oneIn(3)).toList());
    }

    boolean has(String topic) {
        return kind == Kind.NAMES ? topics.contains(topic) : topic.matches(pattern());
    }

    void applyTo(Consumer<String, String> consumer, ConsumerRebalanceListener listener) {
        switch (kind) {
            case NAMES -> consumer.subscribe(topics, listener);
            case PATTERN_OF_CLIENT -> consumer.subscribe(Pattern.compile(pattern()), listener);
            default -> subscribeAtBroker(consumer, listener);
        }
    }

    @Override
    public String toString() {
        return kind == Kind.NAMES ? topics.toString() : "the pattern " + pattern();
    }

    /** The method is new in 4.0. */
    private void subscribeAtBroker(Consumer<String, String> consumer, ConsumerRebalanceListener listener) {
        try {
            Class<?> type = Class.forName("org.apache.kafka.clients.consumer.SubscriptionPattern");
            Internals.invoke(Consumer.class.getMethod("subscribe", type, ConsumerRebalanceListener.class), consumer,
                new Object[] {type.getConstructor(String.class).newInstance(pattern()), listener});
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the adapter needs SubscriptionPattern", e);
        }
    }

    private String pattern() {
        return String.join("|", topics);
    }
}
