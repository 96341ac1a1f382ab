package kraftbed.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final String NESTED = """
        { "runs": [{"seed": 18446744073709551615, "rate": -1.5e-3}, {"seed":2,"ok":true,"facts":{},"known":[]}],
          "ticket": null }""";

    @Test
    void valuesNestAndNumbersKeepTheirDigits() {
        List<Json> runs = Json.parse(NESTED + "\n").list("runs");
        assertEquals(List.of("18446744073709551615", "2"), runs.stream().map(run -> run.text("seed")).toList());
        assertEquals("-1.5e-3", runs.get(0).text("rate"));
        assertEquals("true", runs.get(1).text("ok"));
    }

    @Test
    void stringsHaveEscapesAndTheMarksOfJson() {
        Json json = Json.parse("{\"a\\\"\": \" \\\"x\\\"=\\\\n\\n\\t\\/\\u001b\\ud83d\\ude00 → {null}, [1]\"}");
        assertEquals(" \"x\"=\\n\n\t/\u001b😀 → {null}, [1]", json.text("a\""));
    }

    @Test
    void aLongStoryIsRead() {
        assertEquals("a\n".repeat(500_000), Json.parse("{\"s\":\"" + "a\\n".repeat(500_000) + "\"}").text("s"));
    }

    @Test
    void nullIsLikeAnAbsentKey() {
        Json json = Json.parse(NESTED);
        assertFalse(json.has("ticket"));
        assertEquals(List.of(), json.list("known"));
        assertTrue(Json.parse("{\"ticket\": \"null\"}").has("ticket"));
        String told = assertThrows(IllegalStateException.class, () -> json.text("causes")).getMessage();
        assertTrue(told.contains("lacks \"causes\"; expected the kraftbed that wrote this kit"), told);
    }

    @Test
    void otherTextsAreRefused() {
        for (int end = 0; end < NESTED.length(); end++) {
            String cut = NESTED.substring(0, end);
            assertThrows(IllegalStateException.class, () -> Json.parse(cut), cut);
        }
        for (String text : List.of("PASSED", "{} FAILED", "[1,]", "[1 2]", "{\"a\" 1}", "{a: 1}")) {
            assertThrows(IllegalStateException.class, () -> Json.parse(text), text);
        }
    }
}
