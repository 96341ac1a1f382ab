package kraftbed.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes are those of PostgreSQL's functions such as {@code array_send}. */
class WireValuesTest {
    @Test
    void aBinaryValueIsReadByItsType() {
        assertEquals("{a,NULL}", textOf(1009, "00000001" + "00000001" + "00000019" + "0000000200000001"
            + "0000000161" + "ffffffff"));
        assertEquals("ab", textOf(17, "6162"));
        assertEquals("\\x00ff", textOf(17, "00ff"));
        assertEquals("('ab')", BinaryValues.withBytesAsText("('\\x6162')"));
        assertEquals("{}", textOf(3802, "017b7d"));
        assertEquals("2000-01-02", textOf(1082, "00000001"));
        assertEquals("2000-01-01T00:00:01Z", textOf(1184, "00000000000f4240"));
        assertEquals("-1.50", textOf(1700, "0002" + "0000" + "4000" + "0002" + "0001" + "1388"));
        assertEquals("NaN", textOf(1700, "0000" + "0000" + "c000" + "0000"));
    }

    @Test
    void aValueThatIsTooShortIsShownAsItsBytes() {
        assertEquals("\\x00", textOf(20, "00"));
    }

    @Test
    void theDataOfACopyMayBeCutAnywhere() {
        String header = "5047434f50590aff0d0a00" + "00000000" + "00000000";
        CopyData binary = new CopyData();
        binary.add(HexFormat.of().parseHex(header + "0003" + "0000"));
        binary.add(HexFormat.of().parseHex("000161" + "0000000400000007" + "ffffffff" + "ffff"));
        assertEquals(List.of(Arrays.asList("a", "7", null)), binary.rows());
        CopyData text = new CopyData();
        text.add(HexFormat.of().parseHex("6109"));
        text.add(HexFormat.of().parseHex("620a630a"));
        assertEquals(List.of(List.of("a", "b"), List.of("c")), text.rows());
    }

    private static String textOf(int type, String digits) {
        return BinaryValues.textOf(HexFormat.of().parseHex(digits), type);
    }
}
