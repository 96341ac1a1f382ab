package depot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SettingsTest {
    private Shelf shelf;

    /** Needs the life cycle that the build configures. */
    @BeforeAll
    void fill() {
        shelf = ShelfTest.withOneBox();
    }

    @Test
    void hasOptions() throws Exception {
        assertEquals("inherited", System.getProperty("depot.parent"));
        assertEquals("two words", System.getProperty("depot.quoted"));
        assertEquals("read", System.getProperty("depot.file"));
        assertEquals("it's hush-hush", System.getenv("DEPOT_TOKEN"));
        assertTrue(Shelf.class.desiredAssertionStatus());
        assertTrue(ArrayList.class.getDeclaredField("size").trySetAccessible());
        assertEquals("yes", System.getenv("depot.dotted"));
    }

    @Test
    void hasClassPath() {
        assertNotNull(getClass().getResource("/label.txt"));
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.slf4j.Logger"));
    }

    @Test
    void hasFolders() {
        assertTrue(Files.exists(Path.of("label.txt")));
        assertTrue(Files.exists(Path.of(System.getProperty("basedir"), "tests.properties")));
    }

    @Test
    void racesInASibling() throws InterruptedException {
        Thread porter = new Thread(shelf::add);
        porter.start();
        shelf.add();
        porter.join();
        assertEquals(3, shelf.boxes);
    }

    @Test
    @Tag("night")
    void isExcluded() {
        fail();
    }
}
