package kraftbed.kafka.causes;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A condition of a run that explains incidents. A failure lists the words of the causes that are missing. */
record Cause(String words, Predicate<Incident> isPresent) {
    static Cause anyOf(String words, Cause... causes) {
        return new Cause(words, it -> Stream.of(causes).anyMatch(cause -> cause.isPresent.test(it)));
    }

    Cause andAnyOf(Cause... others) {
        return and(anyOf(Stream.of(others).map(Cause::words).collect(Collectors.joining(", or ")), others));
    }

    Cause and(Cause other) {
        return new Cause(words + " together with " + other.words, isPresent.and(other.isPresent));
    }
}
