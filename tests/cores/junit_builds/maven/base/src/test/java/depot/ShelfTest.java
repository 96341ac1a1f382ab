package depot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShelfTest {
    static Shelf withOneBox() {
        Shelf shelf = new Shelf();
        shelf.add();
        return shelf;
    }

    @Test
    void counts() {
        assertEquals(1, withOneBox().boxes);
    }
}
