package kraftbed.kit;

import java.util.Collection;

/** A list of things that runs should use, such as the types of requests. A sweep names those that no run has used. */
public final class Checklist {
    private final String name;

    /** The name has no colon. */
    public Checklist(String name) {
        this.name = name;
    }

    /** Call it before {@link Core#serve}. */
    public void declare(Collection<String> items) {
        Simulator.get().declareChecklist(name, items);
    }

    public void use(String item) {
        Simulator.get().use(name, item);
    }
}
