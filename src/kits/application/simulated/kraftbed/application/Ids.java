package kraftbed.application;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Finds the ids of records in texts. */
final class Ids {
    private static final Pattern WORD = Pattern.compile("\\w+([-:.]\\w+)*");
    private static final int WORDS_MAX = 200;
    /** An input may repeat a record. A word of more records is no id. */
    private static final int RECORDS_OF_ID_MAX = 3;
    /** A shorter number stands for many things. */
    private static final int DIGITS_OF_ID_MIN = 5;

    private Ids() { }

    /** Tests whether a text has this id as whole words. */
    static Predicate<String> names(Object id) {
        Object text = id instanceof ByteBuffer bytes ? new String(bytes.array(), StandardCharsets.UTF_8) : id;
        // A timestamp has many numbers.
        return text instanceof String || text instanceof Number || text instanceof UUID
            ? Pattern.compile("(?<!\\w|\\d[-:.])" + Pattern.quote(text.toString()) + "(?!\\w|[-:.]\\d)").asPredicate()
            : _ -> false;
    }

    /** The story of the first input record whose id the message of an assertion names; null if there is none. */
    static Story storyOf(String message, Testbed bed) {
        for (String id : candidatesIn(message)) {
            Predicate<String> namesId = names(id);
            List<? extends ConsumerRecord<?, ?>> named = bed.inputs().stream().flatMap(topic -> topic.records.stream())
                .filter(record -> namesId.test(textOf(record.key())) || namesId.test(textOf(record.value()))).toList();
            if (!named.isEmpty() && named.size() <= RECORDS_OF_ID_MAX) {
                TopicPartition partition = new TopicPartition(named.getFirst().topic(), named.getFirst().partition());
                var story = new RecordStory(Run.current().events, partition, named.getFirst().offset(),
                    fact -> fact.texts().stream().anyMatch(namesId) || fact instanceof Event.Send(var sent)
                        && (namesId.test(textOf(sent.key())) || namesId.test(textOf(sent.value()))));
                return new Story(story.told(), List.of(Subject.partition(partition), Subject.key(id)));
            }
        }
        return null;
    }

    /** Words with a digit, such as {@code order-76}, and numbers with the word before them, as {@code order 76}. */
    private static List<String> candidatesIn(String message) {
        List<String> candidates = new ArrayList<>();
        MatchResult former = null;
        for (MatchResult word : WORD.matcher(message).results().limit(WORDS_MAX).toList()) {
            boolean isNumber = word.group().matches("\\d+");
            if (isNumber && former != null && former.end() + 1 == word.start()) {
                candidates.add(message.substring(former.start(), word.end()));
            }
            if (isNumber ? word.group().length() >= DIGITS_OF_ID_MIN : word.group().matches(".*\\d.*")) {
                candidates.add(word.group());
            }
            former = word;
        }
        return candidates;
    }

    /** An object without a text of its own would print its address. */
    private static String textOf(Object value) {
        return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8)
            : String.valueOf(value).replaceFirst("@\\p{XDigit}+$", "");
    }
}
