package testng;

import org.testng.annotations.BeforeClass;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Parameters;
import org.testng.annotations.Test;

public class SetUpTest {
    private static int instances;

    private final int number = ++instances;
    private Object[][] rows = {};

    @BeforeClass public void fill() { rows = new Object[][] {{1}}; }

    @DataProvider public Object[][] rows() { return rows; }

    @Test(dataProvider = "rows") public void seesOneInstance(int expected) { assert number == expected; }

    @Test @Parameters("host") public void needsASuiteFile(String host) { }
}
