package kraftbed.kafka.checks;

import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Scope;
import kraftbed.kit.Always;

/** An assertion that many defects can break. A sweep groups failures by their names, so a name includes the place. */
final class Rule {
    private final String name;
    private final Always general;

    Rule(String name) {
        this.name = name;
        general = new Always(name);
    }

    void holds() {
        general.check(true, "");
    }

    void check(boolean holds, String place, Scope scope, Supplier<String> details) {
        if (holds) {
            holds();
        } else {
            breaksIn(place, scope, details.get());
        }
    }

    void breaksIn(String place, Scope scope, String details) {
        Object[] arguments = Stream.concat(Stream.of(details), scope.ofStory()).toArray();
        new Always(name + ", in " + place).check(false, "%s", arguments);
    }
}
