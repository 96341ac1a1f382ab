package kraftbed.junit;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.TagFilter;

/** Evaluates expressions of JUnit's tags, and Surefire's expressions of JUnit 4's categories and TestNG's groups. */
final class Tags {
    private static final Pattern WORD = Pattern.compile("(any|none)\\(\\)|&&|\\|\\||,|[^\\s()&|!,]+");
    private static final String TRUE = "(x | !x)";
    private static final String FALSE = "(x & !x)";

    private Tags() { }

    /** Throws if an expression is malformed. */
    static void check(List<String> expressions) {
        for (String expression : expressions) {
            try {
                TagFilter.includeTags(withValues(expression, List.of(), ""));
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(
                    "\"" + expression + "\" is no expression of tags; expected for example 'fast & !flaky'", e);
            }
        }
    }

    static List<String> matching(List<String> expressions, TestDescriptor test) {
        List<String> tags = test.getTags().stream().map(it -> it.getName()).toList();
        String engine = Platform.engineOf(test.getUniqueId());
        return expressions.stream()
            .filter(it -> TagFilter.includeTags(withValues(it, tags, engine)).apply(test).included()).toList();
    }

    private static String withValues(String expression, List<String> tags, String engine) {
        return WORD.matcher(expression).replaceAll(word -> switch (word.group().toLowerCase(Locale.ROOT)) {
            case "and", "&&" -> "&";
            case "or", "||", "," -> "|";
            case "not" -> "!";
            case "any()" -> tags.isEmpty() ? FALSE : TRUE;
            case "none()" -> tags.isEmpty() ? TRUE : FALSE;
            default -> tags.stream().anyMatch(tag -> names(word.group(), tag, engine)) ? TRUE : FALSE;
        });
    }

    private static boolean names(String word, String tag, String engine) {
        try {
            return tag.equals(word) || engine.equals(Platform.TESTNG) && tag.matches(word)
                || engine.equals(Platform.VINTAGE) && ("." + tag).endsWith("." + word.replaceFirst("\\.class$", ""));
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
