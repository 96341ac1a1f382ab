package kraftbed.application;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The results that a {@link Dependency} holds, in one sequence.
 *
 * @param <R> one result, whose text names the result in a failure
 */
final class Results<R> extends Output<R> {
    private final Supplier<List<R>> all;
    private final Function<R, Object> value;

    Results(String name, Supplier<List<R>> all, Function<R, Object> value) {
        super(name);
        this.all = all;
        this.value = value;
    }

    @Override
    List<R> results() {
        return all.get();
    }

    @Override
    Object valueOf(R result) {
        return value.apply(result);
    }

    @Override
    int partitionOf(R result) {
        return 0;
    }

    @Override
    String inWords(R result) {
        return result.toString();
    }
}
