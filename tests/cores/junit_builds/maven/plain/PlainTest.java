import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PlainTest {
    @Test
    void inherits() {
        assertEquals("inherited", System.getProperty("depot.parent"));
    }

    @Test
    void reflectsIntoAnOldJdk() throws NoSuchFieldException {
        assertEquals(System.getProperty("jvm") != null, String.class.getDeclaredField("value").trySetAccessible());
    }
}
