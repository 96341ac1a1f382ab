package kraftbed.kit;

/** A condition that must hold whenever a server or a client checks it. */
public final class Always {
    private final String name;

    /** If it is made before {@link Core#serve}, a sweep reports that no run has checked it. */
    public Always(String name) {
        this.name = name;
        Simulator.get().declare("always", name);
    }

    /**
     * The details are as for {@link String#format}. The story of a failure has each {@link Call} and each
     * {@link Subject} among the arguments, even if the details do not use it.
     */
    public void check(boolean holds, String details, Object... arguments) {
        if (holds) {
            Simulator.get().count("held", name);
        } else {
            Simulator.get().fail(name, String.format(details, arguments), arguments);
        }
    }
}
