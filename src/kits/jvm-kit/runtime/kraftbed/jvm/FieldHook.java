package kraftbed.jvm;

/** Each read of these static fields of the JDK gives the result of the annotated method, which gets their value. */
@interface FieldHook {
    /** For example {@code java/lang/System.out}. */
    String[] value();
}
