package kraftbed.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cluster that a {@link SetUp} leaves. It is made once, and each run of the test gets a copy.
 *
 * <p>Its seed is fixed, and its time is the minute in which the run begins. So a run does not depend on earlier runs.
 */
final class Template {
    private static final long MILLIS_PER_MINUTE = 60_000;
    /** The empty cluster has this database, which gets the name that the test gives. */
    private static final String UNNAMED = "kraftbed";
    private static final String MAINTENANCE = "postgres";
    private static final Pattern MISSING_ROLE = Pattern.compile("role \"(.*)\" does not exist");

    private final Installation installation;
    private final Path project;
    private final Path folder;
    private byte[] madeFrom;
    private long madeAtMs;
    private SetUp.Result result;

    /** A dump names roles that it does not create, and may create its database. */
    private static final class NeedsOfDumps {
        final List<String> roles = new ArrayList<>();
        boolean createsDatabase;
    }

    Template(Installation installation, Path project, Path folder) {
        this.installation = installation;
        this.project = project;
        this.folder = folder;
    }

    /** Replaces the cluster of a run by one with the set-up of this request. */
    SetUp.Result copyTo(Path cluster, Request request) throws IOException {
        long minuteMs = Math.floorDiv(request.nowMs(), MILLIS_PER_MINUTE) * MILLIS_PER_MINUTE;
        if (Arrays.equals(request.bytes(), madeFrom) && minuteMs == madeAtMs) {
            Folders.mirror(folder, cluster);
            return result;
        }
        madeFrom = null;
        NeedsOfDumps needs = new NeedsOfDumps();
        do {
            result = tryToMake(cluster, SetUp.read(request.bytes()), minuteMs, needs);
        } while (result == null);
        if (result.error().isEmpty()) {
            Folders.mirror(cluster, folder);
            madeFrom = request.bytes();
            madeAtMs = minuteMs;
        }
        return result;
    }

    /** Null if a dump has shown a further need. */
    private SetUp.Result tryToMake(Path place, SetUp setUp, long nowMs, NeedsOfDumps needs) throws IOException {
        Folders.mirror(installation.emptyCluster(), place);
        Files.writeString(place.resolve("postgresql.conf"), Installation.DEFAULTS + setUp.settings(),
            StandardOpenOption.APPEND);
        Cluster cluster;
        try {
            cluster = new Cluster(installation, place, 0, nowMs);
        } catch (Cluster.Exit e) {
            return new SetUp.Result("the server does not start: " + e.getMessage(), false);
        }
        try (Psql psql = new Psql(installation, project, place, cluster)) {
            String error = psql.run(MAINTENANCE, preamble(setUp.database(), needs));
            boolean lacksDatabase = needs.createsDatabase;
            for (SetUp.Script script : setUp.scripts()) {
                if (error.isEmpty()) {
                    error = psql.run(lacksDatabase ? MAINTENANCE : setUp.database(), script);
                    lacksDatabase &= !script.isDump();
                    if (!error.isEmpty() && script.isDump() && learn(psql.lastError(), setUp.database(), needs)) {
                        return null;
                    }
                }
            }
            cluster.stop();
            return new SetUp.Result(error, psql.hasCreatedRole());
        } finally {
            cluster.kill();
        }
    }

    private static SetUp.Script preamble(String database, NeedsOfDumps needs) {
        boolean isUnused = needs.createsDatabase || database.equals(MAINTENANCE);
        StringBuilder sql = new StringBuilder(isUnused ? "drop database " + UNNAMED + ";\n"
            : database.equals(UNNAMED) ? "" : "alter database " + UNNAMED + " rename to " + quoted(database) + ";\n");
        needs.roles.forEach(role -> sql.append("create role ").append(quoted(role)).append(" login;\n"));
        return new SetUp.Script("", sql.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static boolean learn(String error, String database, NeedsOfDumps needs) {
        Matcher role = MISSING_ROLE.matcher(error);
        if (role.matches() && !needs.roles.contains(role.group(1))) {
            return needs.roles.add(role.group(1));
        }
        boolean isNew = !needs.createsDatabase && (error.equals("database \"" + database + "\" already exists")
            || error.equals("cannot drop the currently open database"));
        needs.createsDatabase |= isNew;
        return isNew;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
