package testng;

import common.Counter;
import org.testng.SkipException;
import org.testng.annotations.BeforeMethod;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Test;

public class PlainTest {
    @BeforeMethod public void racesInSetUp() throws Exception { Counter.race(); }

    @DataProvider public Object[][] rows() { return new Object[][] {{1}, {2}}; }

    @Test public void races() throws Exception { Counter.race(); }

    @Test(groups = "slow") public void rests() { }

    @Test(timeOut = 50) public void oversleeps() throws Exception { Thread.sleep(600_000); }

    @Test(dataProvider = "rows") public void isOne(int number) { assert number == 1; }

    @Test public void isDisabled() { throw new SkipException("on holiday"); }
}
