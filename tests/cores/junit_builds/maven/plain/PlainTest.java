import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PlainTest {
    @Test
    void inherits() {
        assertEquals("inherited", System.getProperty("depot.parent"));
    }
}
