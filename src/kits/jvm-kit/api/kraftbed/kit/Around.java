package kraftbed.kit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method {@code public static Object name(Invocation call)} that runs in place of methods of the server, for a
 * check or a workaround. Unlike {@link Intercepts}, it needs none of the server's types, so one adapter fits releases
 * in which classes have moved or parameters have changed.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Around {
    /** Names such as {@code org.example.Log.append}. A name stands for all overloads that are not static. */
    String[] value();

    /** Whether the server may lack all of these methods. Otherwise the build fails then. */
    boolean isOptional() default false;
}
