package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Each test passes with any version of Mockito and of SLF4J. */
class MocksTest {
    @Test
    void stubsAndSpies() throws Exception {
        Unit unit = Mockito.spy(new Unit.Meter());
        assertEquals("m", unit.symbol());
        Mockito.doReturn("km").when(unit).symbol();
        assertEquals("km", unit.symbol());
        LoggerFactory.getLogger(Unit.class).info("the unit is {}", unit.symbol());
    }

    @Test
    void leavesTheCollectionsOfLaterRunsIntact() throws Exception {
        assertTrue(!Mockito.mock(ArrayList.class).isEmpty() && !Mockito.mock(HashMap.class).isEmpty());
    }

    @Test
    void mocksALogger() throws Exception {
        Logger logger = Mockito.mock(Logger.class);
        Mockito.when(logger.isDebugEnabled()).thenReturn(false);
        logger.warn("debug: {}", logger.isDebugEnabled());
        Mockito.verify(logger).warn("debug: {}", false);
    }
}
