package kraftbed.kafka.common.story;

import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports the events of a story that change no log: those of nodes, of groups and of known defects. */
public final class Remarks {
    private static final Pattern PARTITION = Pattern.compile("(\\w+-\\d+)");
    private static final Pattern GROUP = Pattern.compile("[Gg]roup(?:Id)? ([\\w-]+)");
    /** The brackets with which Kafka begins a line, and the packages of its exceptions. */
    private static final Pattern CONTEXT =
        Pattern.compile("\\[(GroupCoordinator|Replica|Broker )[^]]*]:? |org\\.apache\\.kafka\\.[a-z.]+");
    /** The first characters of a random id tell the members of one run apart. */
    private static final Pattern UUID = Pattern.compile("(\\p{XDigit}{4})\\p{XDigit}{4}-[-\\p{XDigit}]{27}");

    private Remarks() { }

    public static void onStart(String roles) {
        BrokerEvent.report(() -> Stream.of(new BrokerEvent("roles").with("roles", List.of(roles.split(",")))));
    }

    public static void ofGroup(String group, Supplier<String> sentence) {
        BrokerEvent.report(() ->
            Stream.of(new BrokerEvent("remark").about(List.of(Subject.group(group))).text(sentence.get())));
    }

    public static void onDefect(String name, String harm) {
        BrokerEvent.report(() -> Stream.of(new BrokerEvent("defect").with("name", name)
            .text("KNOWN DEFECT " + name + ": Kafka is about to " + harm)));
    }

    /** Passes on the group coordinator's lines about groups, and the servers' warnings about partitions. */
    public static void onLogLine(String logger, String level, Supplier<String> line) {
        boolean isOfGroup = logger.endsWith(".GroupMetadataManager") || logger.endsWith(".GroupCoordinator");
        if (!isOfGroup && (level.equals("INFO") || logger.startsWith("org.apache.kafka.clients."))) {
            return;
        }
        BrokerEvent.report(() -> {
            String first = CONTEXT.matcher(line.get().lines().findFirst().orElse("")).replaceAll("");
            Stream<String> names = (isOfGroup ? GROUP : PARTITION).matcher(first).results().map(it -> it.group(1));
            List<Subject> subjects = names.map(it -> isOfGroup ? Subject.group(it) : Subject.partition(it)).toList();
            String text = "logs " + level + ": " + UUID.matcher(first).replaceAll("$1");
            return subjects.isEmpty() ? Stream.of() : Stream.of(new BrokerEvent("remark").about(subjects).text(text));
        });
    }
}
