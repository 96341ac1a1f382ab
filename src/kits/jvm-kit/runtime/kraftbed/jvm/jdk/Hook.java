package kraftbed.jvm.jdk;

/**
 * In a simulated thread, the annotated method runs in place of these methods of the JDK, or along with them.
 *
 * <p>It is static, takes the receiver first, and may leave out the last parameters. Of several methods that fit, it
 * gets the one with the fewest. {@code Object} stands for any class, also as the result.
 */
public @interface Hook {
    /** For example {@code java/lang/Thread.start0}. */
    String[] value();

    Runs runs() default Runs.INSTEAD;

    /** A further condition: a method of the hook's class, which gets the arguments from {@link #from} on. */
    String when() default "";

    int from() default 0;

    /** Whether real threads get the hook, too. */
    boolean always() default false;

    /** A hook that runs after a method takes that method's result first, and returns the result for the caller. */
    enum Runs { INSTEAD, BEFORE, AFTER }
}
