package depot;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class LenientTest {
    @Test
    void hasNoAssertions() {
        assertFalse(Shelf.class.desiredAssertionStatus());
    }
}
