package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_CLOSES_USED_LOG;
import static kraftbed.kafka.common.findings.Finding.INTERRUPTED_FOLDER_MOVE_LEAVES_TWO_LOGS;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;

/** The workarounds for the last step of a move between log folders, which renames both logs. */
public final class OfFolderMoves {
    private static final String OF_SCALA = "kafka.log.LogManager.";
    private static final String OF_JAVA = "org.apache.kafka.storage.internals.log.LogManager.";

    /** The moves of each machine whose renames have begun, and have not ended. */
    private final Map<Integer, List<Move>> open = new HashMap<>();

    private record Move(Object sourceLog, Path source, Path future) { }

    private OfFolderMoves() { }

    @Around({OF_SCALA + "replaceCurrentWithFutureLog", OF_JAVA + "replaceCurrentWithFutureLog"})
    public static Object rename(Invocation call) throws Throwable {
        Object first = call.arguments()[0];
        Optional<?> source = first instanceof Option<?> ofScala ? OptionConverters.toJava(ofScala)
            : first instanceof Optional<?> ofJava ? ofJava : Optional.empty();
        Optional<Move> move = source.map(log -> new Move(log, folderOf(log), folderOf(call.arguments()[1])));
        move.ifPresent(ownMoves()::add);
        call.proceed();
        move.ifPresent(ownMoves()::remove);
        source.ifPresent(log -> OfVerifications.handOver(log, call.arguments()[1]));
        return null;
    }

    /** As in Kafka's fix, the source stays open until its deletion. */
    @Around({"kafka.log.UnifiedLog.close", "org.apache.kafka.storage.internals.log.UnifiedLog.close"})
    public static Object close(Invocation call) throws Throwable {
        boolean staysOpen = ownMoves().stream().anyMatch(it -> it.sourceLog == call.receiver())
            && folderOf(call.receiver()).toString().endsWith("-delete")
            && FOLDER_MOVE_CLOSES_USED_LOG.acts("close a moved log that a flush or a fetch may still use");
        return staysOpen ? null : call.proceed();
    }

    /** Deletes one log, as Kafka's error tells an operator to do. Only the source can have got further records. */
    @Around({OF_SCALA + "loadLogs", OF_JAVA + "loadLogs"})
    public static Object load(Invocation call) throws Throwable {
        for (Move move : List.copyOf(ownMoves())) {
            Path copy = move.future.resolveSibling(move.source.getFileName());
            if (!Files.exists(move.source) || !Files.exists(copy)) {
                ownMoves().remove(move);
            } else if (INTERRUPTED_FOLDER_MOVE_LEAVES_TWO_LOGS.acts("refuse to start with both logs of a move")) {
                Files.move(copy, Path.of(move.future.toString().replaceFirst("-future$", "-delete")));
            }
        }
        return call.proceed();
    }

    private static Path folderOf(Object log) {
        return ((File) valueOf(log, "localLog", Release.isAtLeast(4, 0) ? "dir" : "_dir")).toPath();
    }

    private static List<Move> ownMoves() {
        return Node.current().shared(OfFolderMoves.class, OfFolderMoves::new).open
            .computeIfAbsent(Node.current().id(), it -> new ArrayList<>());
    }
}
