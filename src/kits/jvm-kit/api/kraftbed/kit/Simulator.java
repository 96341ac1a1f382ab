package kraftbed.kit;

import java.util.Collection;

/** The link from this package to the rest of the kit, so that an adapter compiles on any JDK. Only the kit uses it. */
public abstract class Simulator {
    private static Simulator instance;

    protected Simulator() { }

    protected static void install(Simulator simulator) {
        instance = simulator;
    }

    static Simulator get() {
        if (instance == null) {
            throw new IllegalStateException("start the adapter by the script `core`, which the kit's build writes");
        }
        return instance;
    }

    protected abstract void serve(Core.Description core);

    protected abstract Node current();

    protected abstract void declare(String kind, String assertion);

    protected abstract void count(String output, String assertion);

    protected abstract void fail(String assertion, String details, Object[] arguments);

    protected abstract void declareChecklist(String list, Collection<String> items);

    protected abstract void use(String list, String item);

    protected abstract boolean hasDiskError();

    protected abstract void aimPause();
}
