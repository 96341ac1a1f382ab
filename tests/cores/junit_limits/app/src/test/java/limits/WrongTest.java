package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.slf4j.LoggerFactory;

/** Each test fails on any JVM, and no limit matters to its failure. */
class WrongTest {
    private boolean collectsInCleanUp;

    @Test
    void usesOrdinaryThings() throws Exception {
        Map<Object, Object> map = new HashMap<>(Map.of(Mockito.mock(Unit.class), new WeakReference<>(this)));
        map.put(ThreadLocal.withInitial(Object::new).get(), Files.createTempFile("some", null));
        LoggerFactory.getLogger(Unit.class).info("{} at {}", map.hashCode(), System.currentTimeMillis());
        assertEquals(Map.of(new int[0], 1), map);
    }

    @Test
    void throwsAfterMeasuringTime() {
        long start = System.nanoTime();
        Integer.parseInt("after " + (System.nanoTime() - start));
    }

    @Test
    void addsWronglyAfterReadingTheClock() {
        List<Instant> times = List.of(Instant.now(), Instant.now());
        assertEquals(3, times.size(), "at " + times);
    }

    @Test
    void addsWronglyAfterAskingTheJvm() {
        if (LoggerFactory.getLogger(Unit.class).isDebugEnabled()) {
            System.out.println(Runtime.getRuntime().freeMemory() + " " + new int[0].hashCode());
        }
        assertEquals(3, Math.addExact(1, 1));
    }

    @Test
    void collectsGarbageAfterItsFailure() {
        collectsInCleanUp = true;
        assertEquals(3, Math.addExact(1, 1));
    }

    @AfterEach
    void collectGarbage() {
        if (collectsInCleanUp) {
            System.gc();
        }
    }

    @Test
    void readsAMissingFile() throws Exception {
        Files.readString(Path.of("../../missing.txt"));
    }
}
