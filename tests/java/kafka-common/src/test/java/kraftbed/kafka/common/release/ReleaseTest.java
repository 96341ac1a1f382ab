package kraftbed.kafka.common.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ReleaseTest {
    @Test
    void readsTheVersionOnTheClassPath() {
        assertEquals("3.0.0", Release.VERSION);
        assertTrue(Release.isAtLeast(2, 8));
        assertTrue(Release.isAtLeast(3, 0));
        assertFalse(Release.isAtLeast(3, 1));
    }

    @Test
    void onlyTheFirstThreeNumbersCount() {
        assertTrue(Release.numberOf("3.9.1") < Release.numberOf("3.10.0"));
        assertTrue(Release.numberOf("3.10.0") < Release.numberOf("4.0.0"));
        assertTrue(Release.numberOf("4.3.0") < Release.numberOf("4.3.1"));
        assertEquals(Release.numberOf("4.4"), Release.numberOf("4.4.0-SNAPSHOT"));
    }

    @Test
    void aBuildWithoutAVersionIsTheNewest() {
        assertTrue(Release.numberOf("unknown") > Release.numberOf("99.0.0"));
    }
}
