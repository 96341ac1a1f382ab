package jupiter;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

@Suite
@SelectClasses(AllTests.Member.class)
class AllTests {
    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    record Member(int number) {
        @Test void isPositive() { assert number > 0; }
    }
}
