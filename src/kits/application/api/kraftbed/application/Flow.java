package kraftbed.application;

import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A promise about the way from an input to an output.
 *
 * @param <K> the keys of the input
 * @param <V> the values of the input
 * @param <R> one result
 */
public final class Flow<K, V, R> {
    final Topic<K, V> input;
    final Output<R> output;
    final Delivery delivery;
    Function<ConsumerRecord<K, V>, ?> idOfInput = ConsumerRecord::value;
    Function<R, ?> idOfResult;
    boolean isOrdered;

    enum Delivery { AT_LEAST_ONCE, EXACTLY_ONCE }

    Flow(Topic<K, V> input, Output<R> output, Delivery delivery) {
        this.input = input;
        this.output = output;
        this.delivery = delivery;
        idOfResult = output::valueOf;
    }

    /**
     * A result belongs to the input record for which these functions give equal ids. Each record needs an id of its
     * own. The id null marks a record that needs no result, or a result that the promise ignores.
     */
    public Flow<K, V, R> matchedBy(Function<ConsumerRecord<K, V>, ?> ofInput, Function<R, ?> ofResult) {
        idOfInput = ofInput;
        idOfResult = ofResult;
        return this;
    }

    /** The results of one input key must first appear in the order of the input, in each partition of the output. */
    public Flow<K, V, R> inOrderForEachKey() {
        isOrdered = true;
        return this;
    }
}
