package kraftbed.application;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A value in kraftbed's JSON. The kit has no libraries, because they could clash with those of the application. */
final class Json {
    /** A map, a list, null, or a string. Numbers and booleans are strings too, since the kit only shows them. */
    private final Object value;

    private Json(Object value) {
        this.value = value;
    }

    static Json parse(String text) {
        Parser parser = new Parser(text);
        Json json = parser.value();
        parser.require(text.substring(parser.at).isBlank());
        return json;
    }

    /** Whether this is an object, in which the key has a value other than null. */
    boolean has(String key) {
        return value instanceof Map<?, ?> map && map.get(key) instanceof Json json && json.value != null;
    }

    Json get(String key) {
        if (!has(key)) {
            throw new IllegalStateException("kraftbed's result lacks \"" + key
                + "\"; expected the kraftbed that wrote this kit, or a later one");
        }
        return (Json) ((Map<?, ?>) value).get(key);
    }

    String text(String key) {
        return (String) get(key).value;
    }

    /** Empty if the key is absent, because kraftbed leaves out empty lists. */
    List<Json> list(String key) {
        return has(key) ? ((List<?>) get(key).value).stream().map(Json.class::cast).toList() : List.of();
    }

    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        Json value() {
            if (skips('{')) {
                Map<String, Json> members = new HashMap<>();
                items('}', () -> {
                    require(skips('"'));
                    String key = string();
                    require(skips(':'));
                    members.put(key, value());
                });
                return new Json(members);
            }
            if (skips('[')) {
                List<Json> elements = new ArrayList<>();
                items(']', () -> elements.add(value()));
                return new Json(elements);
            }
            return new Json(skips('"') ? string() : literal());
        }

        private void items(char end, Runnable item) {
            if (!skips(end)) {
                do {
                    item.run();
                } while (skips(','));
                require(skips(end));
            }
        }

        /** Begins behind the opening quote. */
        private String string() {
            StringBuilder string = new StringBuilder();
            for (char next = next(); next != '"'; next = next()) {
                string.append(next == '\\' ? escaped() : next);
            }
            return string.toString();
        }

        private char escaped() {
            char letter = next();
            if (letter == 'u') {
                return (char) Integer.parseInt("" + next() + next() + next() + next(), 16);
            }
            int index = "bfnrt".indexOf(letter);
            return index < 0 ? letter : "\b\f\n\r\t".charAt(index);
        }

        private String literal() {
            int start = at;
            while (at < text.length() && ",]} \t\r\n".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            String word = text.substring(start, at);
            require(word.matches("null|true|false|-?\\d[\\d.eE+-]*"));
            return word.equals("null") ? null : word;
        }

        /** Skips white space, and then this character if it follows. */
        private boolean skips(char expected) {
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
                at++;
            }
            boolean follows = at < text.length() && text.charAt(at) == expected;
            at += follows ? 1 : 0;
            return follows;
        }

        private char next() {
            require(at < text.length());
            return text.charAt(at++);
        }

        void require(boolean holds) {
            if (!holds) {
                throw new IllegalStateException("kraftbed's result is no JSON at character " + at);
            }
        }
    }
}
