package kraftbed.kafka;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import kafka.tools.StorageTool;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.FeatureLevels;
import kraftbed.kit.Node;

/** Formats an empty disk as an operator does: with Kafka's own tool, again if that was cut off, and then a sync. */
final class Storage {
    private static final String CLUSTER_ID = "a3JhZnRiZWQtY2x1c3Rlcg";
    private static final Path FOLDER = Path.of(Configuration.DATA).getParent();
    private static final Path FORMATTED = Path.of("/formatted");

    private Storage() { }

    static boolean isEmpty() {
        return !Files.exists(FORMATTED);
    }

    static void format(Node node, Properties settings) throws IOException {
        for (Path leftOver : Files.exists(FOLDER) ? innermostFirst() : List.<Path>of()) {
            Files.delete(leftOver);
        }
        Path file = Files.createDirectories(FOLDER).resolve("server.properties");
        Files.write(file, settings.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList());
        List<String> command = new ArrayList<>(List.of("format", "--cluster-id", CLUSTER_ID, "-c", file.toString()));
        if (Configuration.hasDynamicQuorum(node) && node.voters().contains(node.id())) {
            command.add("--initial-controllers");
            command.add(Configuration.controllers(node, (id, at) -> id + "@" + at + ":" + Configuration.directory(id)));
        }
        command.addAll(FeatureLevels.of(node).arguments());
        if (StorageTool.execute(command.toArray(String[]::new), System.out) != 0) {
            throw new IOException("kafka-storage format has failed");
        }
        for (Path written : innermostFirst()) {
            sync(written);
        }
        sync(FOLDER.getRoot());
        sync(Files.createFile(FORMATTED).getRoot());
    }

    private static List<Path> innermostFirst() throws IOException {
        try (Stream<Path> all = Files.walk(FOLDER)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
