package mistakes;

/** The switch of the mistakes in kafka.toml: a flag of the core with the mistake's name. */
public final class Mistake {
    private Mistake() { }

    /** A patch is compiled without the kit. */
    public static boolean isOn(String name) {
        try {
            Class<?> type = Class.forName("kraftbed.kit.Node");
            Object node = type.getMethod("current").invoke(null);
            return node != null && (boolean) type.getMethod("isOn", String.class).invoke(node, name);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the mistakes need the JVM kit", e);
        }
    }
}
