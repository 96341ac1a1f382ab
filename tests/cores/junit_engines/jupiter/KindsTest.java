package jupiter;

import common.Counter;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KindsTest extends Contract {
    static Stream<Integer> broken() { throw new IllegalStateException("no numbers"); }

    static Stream<Integer> none() { return Stream.of(); }

    @ParameterizedTest @MethodSource("broken") void lacksArguments(int number) { }

    @ParameterizedTest(allowZeroInvocations = true) @MethodSource("none") void hasNoArguments(int number) { }

    @RepeatedTest(2) @Tag("slow") void repeats() { }

    @TestFactory Stream<DynamicTest> races() { return Stream.of(DynamicTest.dynamicTest("one", Counter::race)); }

    @Test @Disabled("on holiday") void isDisabled() { }

    @Test private void isPrivate() { }

    static class BadStart {
        @BeforeAll static void start() { throw new IllegalStateException("no start"); }

        @Test void waits() { }
    }
}

abstract class Contract {
    @Test void isInherited() { }

    @Nested class Part {
        @Test void isInherited() { }
    }
}
