package vintage;

import java.util.List;
import java.util.UUID;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.MethodSorters;
import org.junit.runners.Parameterized;

@RunWith(Parameterized.class)
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class RowsTest {
    static int seen;

    @Parameterized.Parameter(0) public int number;
    @Parameterized.Parameter(1) public UUID name;

    @Parameterized.Parameters(name = "{1}")
    public static List<Object[]> rows() {
        return List.of(new Object[] {1, UUID.randomUUID()}, new Object[] {2, UUID.randomUUID()});
    }

    @Test public void first() { seen = number; }

    @Test public void second() { assert seen == 2; }
}
