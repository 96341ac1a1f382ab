package kraftbed.application;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test method whose only parameter is a {@link Testbed}. The method describes a Kafka application, and kraftbed
 * then runs that application many times, with simulated brokers and faults.
 *
 * <p>Each simulated process calls the method again, on a new object of its class and without {@code BeforeEach}. So the
 * method must only describe, and its lambdas share no variables between processes.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@Tag("kraftbed")
@ExtendWith(TestExtension.class)
public @interface KraftbedTest {
    /** The number of runs. Each seed gives other faults. */
    int seeds() default 30;

    /** 1, 3 or 5. One broker is faster, but cannot fail over. */
    int brokers() default 3;

    /** The release of the brokers, from 3.9.0 on. The application keeps the client of its own class path. */
    String kafka() default "4.3.1";
}
