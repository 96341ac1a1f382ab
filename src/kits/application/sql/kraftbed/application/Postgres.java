package kraftbed.application;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates those statements of PostgreSQL that consumers and outboxes often use, and that H2's mode lacks. */
final class Postgres {
    private static final Pattern TEXT_OR_COMMENT =
        Pattern.compile("(?s)\\$\\$.*?\\$\\$|'[^']*'|\"[^\"]*\"|--[^\n]*|/\\*.*?\\*/");
    /** Stands for a quoted text or name, by its number. */
    private static final Pattern PLACEHOLDER = Pattern.compile("'(\\d+)'");
    private static final String ON_CONFLICT = "\\bon conflict ?(?:\\([^()]*\\)|on constraint \\S+) ?do ";
    private static final List<Rule> RULES = List.of(
        new Rule(ON_CONFLICT + "nothing\\b", "on conflict do nothing"),
        new Rule(ON_CONFLICT + "update set\\b", "on duplicate key update"),
        new Rule("((?:on duplicate key update|\\G(?!^)).*?)\\bexcluded\\.([\\w']+)", "$1values($2)"),
        new Rule("^((?:insert|update) [^;]*)\\breturning\\b([^;]*);?$", "select $2 from final table ($1)"),
        new Rule("^(delete [^;]*)\\breturning\\b([^;]*);?$", "select $2 from old table ($1)"),
        new Rule("\\bfor no key update\\b", "for update"));

    private record Rule(Pattern found, String replacement) {
        Rule(String found, String replacement) {
            this(Pattern.compile(found, Pattern.CASE_INSENSITIVE), replacement);
        }
    }

    private Postgres() { }

    static String toH2(String sql) {
        List<String> quoted = new ArrayList<>();
        String bare = TEXT_OR_COMMENT.matcher(sql).replaceAll(found -> {
            quoted.add(found.group());
            return "-/".indexOf(found.group().charAt(0)) >= 0 ? " " : "'" + (quoted.size() - 1) + "'";
        }).replaceAll("\\s+", " ").strip();
        String translated = bare;
        for (Rule rule : RULES) {
            translated = rule.found.matcher(translated).replaceAll(rule.replacement);
        }
        return translated.equals(bare) ? sql : PLACEHOLDER.matcher(translated)
            .replaceAll(found -> Matcher.quoteReplacement(quoted.get(Integer.parseInt(found.group(1)))));
    }
}
