package vintage;

import common.Counter;
import org.junit.Before;
import org.junit.Ignore;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.experimental.runners.Enclosed;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;

@RunWith(Enclosed.class)
public class FourTest {
    public static class Plain {
        @Rule public TemporaryFolder folder = new TemporaryFolder();

        @Before public void racesInSetUp() throws Exception { Counter.race(); }

        @Test(timeout = 600_000) public void races() throws Exception { Counter.race(); }

        @Test @Category(Cloneable.class) public void rests() { assert folder.getRoot().isDirectory(); }

        @Test(timeout = 50) public void oversleeps() throws Exception { Thread.sleep(600_000); }

        @Test @Ignore("on holiday") public void isDisabled() { }
    }
}
