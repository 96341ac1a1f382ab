package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Year;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Each test passes only with the files, the date and the modules that kraftbed provides. */
class SurroundingsTest {
    @Test
    void changesTheProjectAnewInEachRun() throws Exception {
        Files.writeString(Path.of("data/colors.txt"), "blue\n", StandardOpenOption.APPEND);
        Files.move(Path.of("data"), Path.of("moved"));
        Files.delete(Path.of("../sibling/shapes.txt"));
        assertEquals(List.of("red", "blue"), Files.readAllLines(Path.of("moved/colors.txt")));
        assertEquals(0, new File("../sibling").list().length);
    }

    @Test
    void seesNoResults() throws Exception {
        assertFalse(new File("sim-results").exists());
    }

    @Test
    void startsAtTheDate() throws Exception {
        assertEquals(2031, Year.now().getValue());
    }

    @Test
    void findsEachProviderOnce() throws Exception {
        assertEquals(List.of("m", "s"), ServiceLoader.load(Unit.class).stream().map(it -> it.get().symbol()).toList());
    }
}
