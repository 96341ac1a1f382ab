package kraftbed.jvm.jdk;

/** Each read of these static fields of the JDK gives the result of the annotated method, which gets their value. */
public @interface FieldHook {
    /** For example {@code java/lang/System.out}. */
    String[] value();
}
