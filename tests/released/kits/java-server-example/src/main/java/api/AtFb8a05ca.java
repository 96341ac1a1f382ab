package api;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kraftbed.kit.*;

/** The items that the JVM kit's interface has gained from commit 71d7556f to fb8a05ca. Never edit this file. */
final class AtFb8a05ca {
    static void checklist(String text, Collection<String> items) {
        Checklist list = new Checklist(text);
        list.declare(items);
        list.use(text);
    }

    static void faults() {
        boolean hasDiskError = Faults.hasDiskError(), hasDamagedFile = Faults.hasDamagedFile();
        Faults.aimPause();
    }

    static void node(Node node, Supplier<List<Map<String, Object>>> outputs) {
        Map<String, List<Integer>> roles = node.roles();
        node.trace(outputs);
    }

    @Around("api.AtFb8a05ca$Wrapped.close")
    public static Object close(Invocation call) throws Throwable {
        Object receiver = call.receiver();
        Object[] arguments = call.arguments();
        return call.proceed();
    }

    @Around(value = {"absent.Log.append", "absent.Log.flush"}, isOptional = true)
    public static Object absent(Invocation call) {
        return null;
    }

    public static final class Wrapped {
        public void close() { }
    }

    static class WholeDescriber implements Describer {
        @Override public String sent(ByteBuffer bytes) { return null; }
        @Override public List<Map<String, Object>> traced() { return null; }
    }
}
