package jupiter;

import common.Counter;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class OrderTest {
    static int steps;

    @Test @Order(1) void fails() { assert steps++ < 0; }

    @RepeatedTest(2) @Order(2) void races() throws Exception {
        Counter.race();
        steps++;
    }

    @Test @Order(3) void follows() { assert steps == 3; }

    @Nested @Order(2) class Late {
        @Test void reads() { assert steps == 4; }
    }

    @Nested @Order(1) class Soon {
        @Test void writes() { steps++; }
    }

    static class Undeclared {
        @Test void a() { steps = 7; }

        @Test void b() { assert steps == 7; }
    }
}
