package vintage;

import common.Counter;
import junit.framework.TestCase;

public class ThreeTest extends TestCase {
    @Override protected void setUp() throws Exception { Counter.race(); }

    public void testRaces() throws Exception { Counter.race(); }

    public void testRests() { }
}
