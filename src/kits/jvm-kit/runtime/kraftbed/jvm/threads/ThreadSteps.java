package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.json.Answer;

/**
 * The steps of the threads of one process, for the protocol's {@code thread_steps}. They explain why two runs differ.
 *
 * <p>A step is a write, a switch of threads, or the first time that one scheduling point follows another. So code that
 * runs in only one of two runs shows at its first scheduling point. Recording changes nothing in the run.
 */
public final class ThreadSteps {
    private static final long BACKTRACE = Memory.field(Throwable.class, "backtrace");
    /** By {@link #hashOfStack}. */
    private static final Map<Long, String> STACKS = new HashMap<>();

    private final NodeProcess process;
    private final Set<Long> edges = new HashSet<>();
    private final Set<Integer> described = new HashSet<>();
    private final Map<Integer, String> descriptions = new LinkedHashMap<>();
    private final List<Integer> steps = new ArrayList<>();
    private int checksum;

    ThreadSteps(NodeProcess process) {
        this.process = process;
    }

    /** Writes the fields for the steps since the last answer. */
    public void report(Answer answer) {
        if (!steps.isEmpty()) {
            answer.name("thread_steps").value(steps).name("step_texts").value(descriptions);
            steps.clear();
            descriptions.clear();
        }
    }

    /** For runs that have reported no steps: the texts of the first step that differs in both, or no text. */
    public List<String> firstDifference(ThreadSteps other) {
        for (int i = 0; i < Math.min(steps.size(), other.steps.size()); i += 2) {
            if (!steps.subList(i, i + 2).equals(other.steps.subList(i, i + 2))) {
                return List.of(descriptions.get(steps.get(i)), other.descriptions.get(other.steps.get(i)));
            }
        }
        return List.of();
    }

    /** A hash of the JVM's own form of the stack, which costs a fraction of the stack's text. */
    public static long hashOfStack(Throwable thrown) {
        return hashOf(Memory.UNSAFE.getReference(thrown, BACKTRACE));
    }

    void atPoint(Fiber fiber, int place) {
        checksum = 31 * checksum + place;
        if (edges.add((long) fiber.lastPlace << Integer.SIZE ^ 31L * place)) {
            add("reaches a lock or an atomic operation");
        }
        fiber.lastPlace = place;
    }

    public static void onWrite(byte[] bytes) {
        if (Sim.isOn() && Sim.process.steps instanceof ThreadSteps steps) {
            steps.checksum = 31 * steps.checksum + Arrays.hashCode(bytes);
            steps.add("writes");
        }
    }

    static void onSwitch(Fiber fiber) {
        if (fiber.process.steps instanceof ThreadSteps steps) {
            steps.checksum = 31 * steps.checksum + (int) fiber.deadline;
            steps.add(fiber.hasEnded ? "ends" : fiber.isBlocked ? "waits" : "lets another thread run");
        }
    }

    private void add(String action) {
        Throwable here = new Throwable();
        String stack = STACKS.computeIfAbsent(hashOfStack(here), _ -> Stacks.inLines(here.getStackTrace()));
        String thread = Sim.thread.getName();
        int id = 31 * (31 * thread.hashCode() + action.hashCode()) + stack.hashCode();
        if (described.add(id)) {
            descriptions.put(id, "the thread \"" + thread + "\" " + action + stack);
        }
        steps.add(id);
        steps.add(checksum + (int) process.random.peek());
    }

    /** A backtrace has arrays with the names of methods and the positions in them, and a link to further ones. */
    private static long hashOf(Object part) {
        long hash = part instanceof int[] positions ? Arrays.hashCode(positions)
            : part instanceof long[] names ? Arrays.hashCode(names)
            : part instanceof Class<?> type ? type.getName().hashCode() : 0;
        if (part instanceof Object[] parts) {
            for (Object each : parts) {
                hash = hash * 0x9E3779B97F4A7C15L + hashOf(each);
            }
        }
        return hash;
    }
}
