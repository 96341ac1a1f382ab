import com.sun.jdi.Bootstrap;
import com.sun.jdi.InvocationException;
import com.sun.jdi.Location;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;

/**
 * A debugger that gets an address and commands, and prints a line for each command: {@code at CLASS LINE}, {@code in
 * CLASS METHOD}, {@code over}, {@code into}, {@code out}, {@code call VARIABLE METHOD}, and {@code frames THREAD}.
 */
public final class Session {
    private static final long MILLIS_MAX = 300_000;

    private final VirtualMachine jvm;
    private final EventRequestManager requests;
    private ThreadReference thread;

    private Session(String address) throws Exception {
        var connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(it -> it.name().endsWith("SocketAttach")).findFirst().orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("hostname").setValue(address.split(":")[0]);
        arguments.get("port").setValue(address.split(":")[1]);
        jvm = connector.attach(arguments);
        requests = jvm.eventRequestManager();
        // The event of the JVM's start.
        jvm.eventQueue().remove();
    }

    public static void main(String[] arguments) throws Exception {
        new Timer(true).schedule(new TimerTask() {
            @Override
            public void run() {
                System.err.println("the debugger hangs");
                Runtime.getRuntime().halt(1);
            }
        }, MILLIS_MAX);
        Session session = new Session(arguments[0]);
        for (String command : List.of(arguments).subList(1, arguments.length)) {
            System.out.println(session.obey(command.split(" ")));
        }
        session.jvm.dispose();
    }

    private String obey(String[] words) throws Exception {
        return switch (words[0]) {
            case "over" -> step(StepRequest.STEP_OVER);
            case "into" -> step(StepRequest.STEP_INTO);
            case "out" -> step(StepRequest.STEP_OUT);
            case "call" -> call(words[1], words[2]);
            case "frames" -> frames(words[1]);
            default -> runTo(words[1], words[2]);
        };
    }

    private String runTo(String name, String place) throws Exception {
        if (jvm.classesByName(name).stream().noneMatch(ReferenceType::isPrepared)) {
            var loading = requests.createClassPrepareRequest();
            loading.addClassFilter(name);
            await(loading);
        }
        ReferenceType type = jvm.classesByName(name).get(0);
        return stopAt(requests.createBreakpointRequest(place.matches("\\d+")
            ? type.locationsOfLine(Integer.parseInt(place)).get(0) : type.methodsByName(place).get(0).location()));
    }

    /** With the filters of jdb. */
    private String step(int depth) throws Exception {
        StepRequest step = requests.createStepRequest(thread, StepRequest.STEP_LINE, depth);
        List.of("java.*", "javax.*", "sun.*", "com.sun.*", "jdk.*").forEach(step::addClassExclusionFilter);
        step.addCountFilter(1);
        return stopAt(step);
    }

    private String stopAt(EventRequest request) throws Exception {
        LocatableEvent event = (LocatableEvent) await(request);
        thread = event.thread();
        return thread.name() + " " + brief(event.location());
    }

    private Event await(EventRequest request) throws Exception {
        request.enable();
        jvm.resume();
        Event event = jvm.eventQueue().remove().eventIterator().nextEvent();
        if (!(event instanceof LocatableEvent || event instanceof ClassPrepareEvent)) {
            throw new IllegalStateException("expected " + request + ", and found " + event);
        }
        requests.deleteEventRequest(request);
        return event;
    }

    private String call(String variable, String name) throws Exception {
        var frame = thread.frame(0);
        ObjectReference object = variable.equals("this") ? frame.thisObject()
            : (ObjectReference) frame.getValue(frame.visibleVariableByName(variable));
        var method = object.referenceType().methodsByName(name).stream()
            .filter(it -> it.argumentTypeNames().isEmpty()).findFirst().orElseThrow();
        try {
            return "" + object.invokeMethod(thread, method, List.of(), ObjectReference.INVOKE_SINGLE_THREADED);
        } catch (InvocationException e) {
            return "throws " + e.exception().referenceType().name();
        }
    }

    /** The innermost frame of another thread that is in the package of the stopped one. */
    private String frames(String name) throws Exception {
        String own = thread.frame(0).location().declaringType().name().replaceFirst("\\w+$", "");
        var other = jvm.allThreads().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
        return name + " " + brief(other.frames().stream().map(it -> it.location())
            .filter(it -> it.declaringType().name().startsWith(own)).findFirst().orElseThrow());
    }

    private static String brief(Location place) {
        return place.method().name() + ":" + place.lineNumber();
    }
}
