package kraftbed.host;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import kraftbed.build.LateClasses;
import kraftbed.jvm.Boot;
import kraftbed.jvm.classes.Definitions;
import kraftbed.jvm.classes.MainValues;
import kraftbed.jvm.classes.ProgramClasses;
import kraftbed.jvm.classes.Scratch;
import kraftbed.jvm.json.Answer;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Call;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Simulator;
import kraftbed.kit.Subject;
import kraftbed.protocol.Message;

/** The main class of every core. It prepares the JVM, calls the adapter's {@code main}, and serves its calls. */
public final class Launcher extends Simulator {
    private static final String TEMPORARY = "java.io.tmpdir";
    private static final String TEMPORARY_OF_NODES = System.getProperty(TEMPORARY);

    private final Map<String, Collection<String>> assertions =
        Map.of("always", new TreeSet<>(), "sometimes", new TreeSet<>());
    private final Map<String, Collection<String>> checklists = new TreeMap<>();

    private Launcher() { }

    /** The arguments are the core's {@code classes.jar}, and the adapter's class. */
    public static void main(String[] arguments) throws Throwable {
        ProgramClasses.open(arguments[0]);
        Boot.run();
        Definitions.begin(new LateClasses(ProgramClasses.list("packages"), ProgramClasses.list("natives")));
        install(new Launcher());
        // These read real files at their first use.
        new SecureRandom().nextBytes(new byte[1]);
        startCoverage();
        loadExceptions();
        System.setOut(System.err);
        Path scratch = ScratchFolder.create();
        Scratch.use(scratch);
        System.setProperty(TEMPORARY, scratch.toString());
        Landlock.limitWrites(WritablePaths.with(scratch));
        Class<?> adapter = Class.forName(arguments[1], false, ClassLoader.getSystemClassLoader());
        MainValues.begin(adapter);
        try {
            adapter.getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** JaCoCo's runtime must start outside the nodes, because it writes a real file when the JVM ends. */
    private static void startCoverage() throws ReflectiveOperationException {
        if (System.getProperty("kraftbed.jacoco") instanceof String offline) {
            Class.forName(offline).getMethod("getProbes", long.class, String.class, int.class).invoke(null, 0, "", 0);
        }
    }

    /** The bug of HotSpot at {@link Sim#caught} also picks a wrong handler for an exception of a class that is new. */
    private static void loadExceptions() {
        for (String name : ProgramClasses.list("exceptions")) {
            try {
                Class.forName(name, false, ClassLoader.getSystemClassLoader()).getDeclaredFields();
            } catch (ClassNotFoundException | LinkageError e) {
                // It needs an optional library, so no run throws it.
                continue;
            }
        }
    }

    @Override
    protected void serve(Core.Description core) {
        Map<String, Object> declared = new TreeMap<>(assertions);
        declared.put("checklists", checklists);
        Answer answer = new Answer();
        answerMessages(FileDescriptor.out, answer, new Conversation(core, new Hello(core, declared), answer)::answer);
    }

    /** Ends the adapter's {@code main}. The handler adds one object to the answer for each message. */
    public static void answerMessages(FileDescriptor to, Answer answer, Consumer<Message> handler) {
        MainValues.end();
        System.setProperty(TEMPORARY, TEMPORARY_OF_NODES);
        Landlock.forbidNetwork();
        try {
            Conversation.serve(new FileInputStream(FileDescriptor.in), new FileOutputStream(to), answer, handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.exit(0);
    }

    @Override
    protected Node current() {
        return Machine.current();
    }

    @Override
    protected void declare(String kind, String assertion) {
        assertions.get(kind).add(assertion);
    }

    @Override
    protected void count(String output, String assertion) {
        if (Machine.current() instanceof Machine machine) {
            machine.count(output, assertion);
        }
    }

    @Override
    protected void declareChecklist(String list, Collection<String> items) {
        checklists.computeIfAbsent(list, _ -> new TreeSet<>()).addAll(items);
    }

    @Override
    protected void use(String list, String item) {
        if (Machine.current() instanceof Machine machine) {
            machine.use(list, item);
        }
    }

    @Override
    protected boolean hasDiskError() {
        return Machine.current() instanceof Machine machine && machine.disk.hasFailed();
    }

    @Override
    protected void aimPause() {
        if (Machine.current() instanceof Machine machine) {
            machine.process.scheduler().pauses().aim();
        }
    }

    @Override
    protected void fail(String assertion, String details, Object[] arguments) {
        List<Long> calls = new ArrayList<>();
        List<Object> subjects = new ArrayList<>();
        for (Object argument : arguments) {
            if (argument instanceof Call call) {
                calls.add(call.number());
            } else if (argument instanceof Subject subject) {
                subjects.add(subject.asMap());
            }
        }
        if (Machine.current() instanceof Machine machine) {
            machine.process.output("broken").text("name", assertion).text("details", details).name("operations")
                .value(calls).name("about").value(subjects).end();
        }
    }
}
