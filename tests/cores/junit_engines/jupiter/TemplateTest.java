package jupiter;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(ints = {1, 2})
class TemplateTest {
    @Parameter int width;

    @Test void isNarrow() { assert width == 1; }

    @Nested
    @ParameterizedClass
    @ValueSource(ints = 3)
    class Box {
        @Parameter int height;

        @ParameterizedTest
        @ValueSource(ints = {5, 1})
        void fits(int depth) { assert width * height * depth < 30; }
    }
}
