package jupiter;

import common.Counter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlainTest {
    @BeforeEach void racesInSetUp() throws Exception { Counter.race(); }

    @Test void races() throws Exception { Counter.race(); }

    @Test void rests() { }
}
