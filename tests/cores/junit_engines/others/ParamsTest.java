package others;

import junitparams.JUnitParamsRunner;
import junitparams.Parameters;
import org.junit.Test;
import org.junit.runner.RunWith;

@RunWith(JUnitParamsRunner.class)
public class ParamsTest {
    @Test @Parameters({"1", "2"}) public void isPositive(int number) { assert number > 0; }
}
