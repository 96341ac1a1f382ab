package kraftbed.junit;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.jvm.system.Identities;

/** The operations of a finished run, each with its variable and its distance from the failure. */
final class Timeline {
    static final int FAR = 1 << 30;
    /** The results of these methods show the state of their collection. */
    private static final Set<String> VIEWS = Set.of("iterator", "keySet", "values", "entrySet");

    final Recorder recorder;
    final List<Operation> operations;
    /** Null if the run has passed, or has failed without an exception that the program has seen. */
    final Recorder.Throw failure;
    /** The index of the first operation after the failure. */
    final int end;
    /** The same for the moment at which the test itself fails or returns. Another thread may have failed earlier. */
    final int endOfTest;
    /** The thread of the failure, or else the first thread. */
    final Recorder.Strand failing;
    /** The innermost frame of the project in the failure's exception, or null. */
    private final StackTraceElement failingLine;

    /**
     * A field of one object, the state of one object of the JDK, or a monitor.
     *
     * @param field with its class; null for a whole object
     */
    record Variable(String field, List<Operation> operations) {
        boolean isShared() {
            return operations.stream().anyMatch(it -> it.strand != operations.getFirst().strand)
                && operations.stream().anyMatch(it -> it.site.mayWrite());
        }

        /** The writes before this index, in their order. */
        List<Operation> writesBefore(int index) {
            return operations.stream()
                .filter(it -> it.index < index && it.isWrite() && it.phase != Operation.Phase.RETURN).toList();
        }
    }

    /** The exception of the test may be null. */
    Timeline(Recorder recorder, Throwable exception) {
        this.recorder = recorder;
        operations = recorder.operations;
        failure = recorder.throwOf(exception);
        int endOfMethod = Math.min(recorder.endOfMethod(), operations.size());
        end = failure == null ? endOfMethod : Math.max(0, failure.index());
        endOfTest = Math.max(end, endOfMethod);
        failing = failure == null ? recorder.strands.getFirst() : failure.strand();
        failingLine = failure == null ? null
            : Frames.of(failure.exception()).filter(Frames::isOfProject).findFirst().orElse(null);
        variablesOf(operations);
        measureDistances();
    }

    /** Gives each operation its index and its variable. */
    static Collection<Variable> variablesOf(List<Operation> operations) {
        Object[] objects = new Object[2 * operations.size()];
        for (int i = 0; i < operations.size(); i++) {
            objects[2 * i] = operations.get(i).target();
            objects[2 * i + 1] = operations.get(i).value;
        }
        long[] ids = Identities.of(objects);
        Map<Long, Long> viewed = new HashMap<>();
        Map<Integer, String> fields = new HashMap<>();
        Map<Long, Variable> variables = new LinkedHashMap<>();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            Site site = operation.site;
            long id = site.kind() == Site.Kind.CALL ? viewed.getOrDefault(ids[2 * i], ids[2 * i]) : ids[2 * i];
            if (site.kind() == Site.Kind.CALL && operation.value != null && VIEWS.contains(site.name())) {
                viewed.put(ids[2 * i + 1], id);
            }
            String field = switch (site.kind()) {
                case FIELD -> fields.computeIfAbsent(site.number(), _ -> Words.ofField(site));
                case HANDLE -> fieldOf(operation, fields);
                default -> null;
            };
            long key = Plan.mix(id) + (field == null ? site.kind().ordinal() : field.hashCode());
            operation.index = i;
            operation.variable = variables.computeIfAbsent(key, _ -> new Variable(field, new ArrayList<>(2)));
            operation.variable.operations.add(operation);
        }
        return variables.values();
    }

    /** Pairs the operations after the compared delay by their thread, their stack and the number of their visit. */
    void match(Timeline other) {
        Map<Long, Operation> theirs = other.byKey();
        byKey().forEach((key, operation) -> {
            if (theirs.get(key) instanceof Operation twin) {
                operation.twin = twin;
                twin.twin = operation;
            }
        });
    }

    /** Whether it is the failing thread, or a helper that the failing line has started, such as one that polls. */
    boolean isFailing(Recorder.Strand strand) {
        return strand == failing || strand.starter == failing && isInFailingLine(strand.startedIn);
    }

    boolean isInFailingLine(List<StackTraceElement> frames) {
        return failingLine != null && frames.contains(failingLine);
    }

    /** The last call in which the thread has used shared memory, and which has ended before the operation; or null. */
    String callBefore(Operation operation) {
        List<StackTraceElement> own = operation.frames().reversed();
        for (Operation it : operations.subList(0, operation.index).reversed()) {
            List<StackTraceElement> other = it.strand == operation.strand ? it.frames().reversed() : List.of();
            int depth = 0;
            while (depth < Math.min(own.size(), other.size()) && own.get(depth).equals(other.get(depth))) {
                depth++;
            }
            if (depth < own.size() && depth + 1 < other.size()
                && Frames.isSameMethod(own.get(depth), other.get(depth))) {
                return Words.ofMethod(other.get(depth + 1)) + " in " + Frames.brief(other.get(depth));
            }
        }
        return null;
    }

    private Map<Long, Operation> byKey() {
        Map<Long, Integer> visits = new HashMap<>();
        Map<Long, Operation> found = new HashMap<>();
        for (Operation it : operations.subList(recorder.stepBegin, operations.size())) {
            long place = Plan.mix(it.strand.id + it.stack.hash()) + 2L * it.site.number()
                + (it.phase == Operation.Phase.RETURN ? 1 : 0);
            it.visit = visits.merge(place, 1, Integer::sum);
            found.put(Plan.mix(place) + it.visit, it);
        }
        return found;
    }

    private void measureDistances() {
        Map<Long, Integer> ofThreads = new HashMap<>();
        recorder.strands.forEach(it -> ofThreads.put(it.id, isFailing(it) ? 0 : FAR));
        // By the index of the variable's first operation.
        Map<Integer, Integer> ofReads = new HashMap<>();
        for (Operation it : operations.subList(0, end).reversed()) {
            int variable = it.variable.operations.getFirst().index;
            Integer ofRead = it.isWrite() ? ofReads.remove(variable) : null;
            it.distance = Math.min(ofThreads.get(it.strand.id), ofRead == null ? FAR : ofRead);
            int next = Math.min(FAR, it.distance + 1);
            ofThreads.put(it.strand.id, next);
            if (it.isRead() || it.site.kind() == Site.Kind.CALL) {
                ofReads.merge(variable, next, Math::min);
            }
        }
    }

    /** A site is taken to have one handle. */
    private static String fieldOf(Operation call, Map<Integer, String> known) {
        if (!known.containsKey(call.site.number()) && call.target() != null) {
            Object handle = call.site.owner().equals("sun/misc/Unsafe") ? call.arguments[1] : call.object;
            known.put(call.site.number(), Identities.fieldOf(call.target().getClass(), handle) instanceof Field field
                ? Words.ofClass(field.getDeclaringClass().getName()) + "." + field.getName() : null);
        }
        return known.get(call.site.number());
    }
}
