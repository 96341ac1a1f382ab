package kraftbed.application;

import java.io.IOException;
import java.io.StringReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.h2.api.ErrorCode;
import org.h2.engine.ConnectionInfo;
import org.h2.engine.Mode;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.security.SHA256;
import org.h2.tools.RunScript;
import org.h2.tools.Server;
import org.h2.value.DataType;
import org.h2.value.Value;
import org.h2.value.ValueJson;
import org.h2.value.ValueVarchar;

/**
 * The process of a {@link SqlDatabase}. A commit writes H2's file before any other thread runs, and the machine never
 * loses power. So a kill loses no transaction that a client has seen as committed.
 */
public final class SqlServer implements Testbed.Code {
    private static final String FILE = "/data/database";
    private static final String USER = "postgres";
    /** PostgreSQL waits for a lock without a limit, and allows these words as names. */
    private static final Map<String, String> OF_SESSIONS = Map.of("LOCK_TIMEOUT", "86400000",
        "NON_KEYWORDS", "KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND");
    private static final String SETTINGS = ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH"
        + ";WRITE_DELAY=0;FILE_LOCK=NO;TRACE_LEVEL_FILE=0;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE";
    private static final int KEEPALIVE_MS = 3000;
    private static final int RETRY_MS = 20;

    /** False in a process that runs H2 for itself. */
    static boolean isRunning;
    private static final Map<Socket, Instance> CLIENTS = new LinkedHashMap<>();

    private final SqlDatabase database;

    SqlServer(SqlDatabase database) {
        this.database = database;
    }

    @Override
    public void run() throws Exception {
        isRunning = true;
        extendMode();
        boolean isNew = !Files.exists(Path.of(FILE).getParent());
        Properties settings = new Properties();
        settings.putAll(OF_SESSIONS);
        try (Connection connection = new JdbcConnection("jdbc:h2:" + FILE + SETTINGS, settings, USER, "", false)) {
            for (Callable<String> script : isNew ? database.scripts : List.<Callable<String>>of()) {
                RunScript.execute(connection, new StringReader(script.call()));
            }
        }
        Server.createTcpServer("-tcpPort", "" + SqlDatabase.PORT, "-tcpAllowOthers", "-key", database.host(), FILE)
            .start();
        while (true) {
            Instance.sleep(KEEPALIVE_MS);
            closeDeadConnections();
        }
    }

    @Around("org.h2.server.TcpServer.allow")
    public static Object onConnection(Invocation call) throws Throwable {
        var socket = (Socket) call.arguments()[0];
        if (isRunning && Hosts.instanceAt(socket.getInetAddress()) instanceof Instance client) {
            CLIENTS.put(socket, client);
        }
        return call.proceed();
    }

    /** The server calls that method last before a login. */
    @Around("org.h2.engine.ConnectionInfo.setNetworkConnectionInfo")
    public static Object onLogin(Invocation call) throws Throwable {
        if (isRunning && call.receiver() instanceof ConnectionInfo login) {
            login.setUserName(USER);
            login.setUserPasswordHash(SHA256.getKeyPasswordHash(login.getUserName(), new char[0]));
            OF_SESSIONS.forEach(login::setProperty);
        }
        return call.proceed();
    }

    @Around("org.h2.engine.SessionLocal.prepareLocal")
    public static Object prepare(Invocation call) throws Throwable {
        if (!isRunning) {
            return call.proceed();
        }
        var sql = (String) call.arguments()[0];
        call.arguments()[0] = Postgres.toH2(sql);
        try {
            return call.proceed();
        } catch (DbException e) {
            if (Set.of(ErrorCode.SYNTAX_ERROR_1, ErrorCode.SYNTAX_ERROR_2, ErrorCode.FUNCTION_NOT_FOUND_1,
                ErrorCode.UNKNOWN_DATA_TYPE_1, ErrorCode.FEATURE_NOT_SUPPORTED_1).contains(e.getErrorCode())) {
                Run.current().hints.add("The test's database is H2, which knows only a part of PostgreSQL's SQL, and "
                    + String.format("has refused this statement: %.300s", sql.strip().replaceAll("\\s+", " ")));
            }
            throw e;
        }
    }

    /** H2 has this code for an exception in its own code. */
    @Around("org.h2.server.TcpServerThread.sendError")
    public static Object onError(Invocation call) throws Throwable {
        DbException error = DbException.convert((Throwable) call.arguments()[0]);
        if (isRunning && error.getErrorCode() == ErrorCode.GENERAL_ERROR_1 && Run.current().defectOfH2 == null) {
            Run.current().defectOfH2 = String.format("%.400s", error.getMessage().replaceAll("\\s+", " "));
        }
        return call.proceed();
    }

    /** PostgreSQL parses a text for a column of JSON, and H2 would quote the text. */
    @Around("org.h2.value.Value.convertToJson")
    public static Object convertToJson(Invocation call) throws Throwable {
        return isRunning && call.receiver() instanceof ValueVarchar text
            && (int) call.arguments()[1] != Value.CONVERT_TO ? ValueJson.fromJson(text.getString()) : call.proceed();
    }

    /** H2 repeats an insert without a pause while an open transaction has the same unique key. */
    @Around("org.h2.command.Command.filterConcurrentUpdate")
    public static Object beforeRetry(Invocation call) throws Throwable {
        Object began = call.proceed();
        Instance.sleep(RETRY_MS);
        return began;
    }

    /** The statements of {@link Postgres} need these additions. */
    private static void extendMode() {
        Mode mode = Mode.getInstance("PostgreSQL");
        mode.onDuplicateKeyUpdate = true;
        // Hibernate creates columns of H2's own types.
        mode.disallowedTypes = Set.of();
        mode.typeByNameMap.put("TIMESTAMPTZ", DataType.getDataType(Value.TIMESTAMP_TZ));
    }

    /** Stands for TCP's keepalive. A machine that is replaced closes no connection, and would keep its locks. */
    private static void closeDeadConnections() throws IOException {
        for (Socket socket : List.copyOf(CLIENTS.keySet())) {
            if (CLIENTS.get(socket).process.hasEnded()) {
                CLIENTS.remove(socket);
                socket.close();
            }
        }
    }
}
