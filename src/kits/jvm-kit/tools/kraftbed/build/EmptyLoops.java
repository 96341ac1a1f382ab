package kraftbed.build;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the loops that do nothing towards their own end, such as {@code while (thread.isAlive()) { rounds++; }}. Such a
 * loop most likely waits for another thread, and may have no scheduling point. It gets the elements of one method in
 * their order.
 */
final class EmptyLoops {
    /** A longer loop does real work. */
    private static final int INSTRUCTIONS_MAX = 40;
    private static final String THREAD = "java/lang/Thread";

    private final List<Instruction> seen = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();

    static boolean areIn(CodeModel code) {
        EmptyLoops loops = new EmptyLoops();
        boolean[] isFound = {false};
        code.forEach(element -> isFound[0] |= loops.repeatsAt(element));
        return isFound[0];
    }

    /** Whether this element jumps back to the beginning of such a loop. */
    boolean repeatsAt(CodeElement element) {
        if (element instanceof LabelTarget target) {
            positions.put(target.label(), seen.size());
        } else if (element instanceof Instruction instruction) {
            seen.add(instruction);
        }
        if (!(element instanceof BranchInstruction jump && positions.get(jump.target()) instanceof Integer begin)
            || seen.size() - begin > INSTRUCTIONS_MAX) {
            return false;
        }
        List<Instruction> body = seen.subList(begin, seen.size());
        return body.stream().noneMatch(it -> storesInHeap(it) || iterates(it)) && !testsOwnWork(body);
    }

    /** JaCoCo marks each branch with a store into an array of bytes. */
    private static boolean storesInHeap(Instruction instruction) {
        Opcode opcode = instruction.opcode();
        return opcode == Opcode.PUTFIELD || opcode == Opcode.PUTSTATIC
            || opcode.kind() == Opcode.Kind.ARRAY_STORE && opcode != Opcode.BASTORE;
    }

    private static boolean iterates(Instruction instruction) {
        return instruction instanceof InvokeInstruction call && call.name().stringValue().matches("has[A-Z].*|next.*");
    }

    /** Whether the loop stores variables, and a condition reads one of them, or the state of an object. */
    private static boolean testsOwnWork(List<Instruction> body) {
        Set<Integer> stored = new HashSet<>();
        Set<Integer> tested = new HashSet<>();
        boolean testsObject = false;
        int end = body.size();
        while (end > 0 && !isCondition(body.get(end - 1))) {
            end--;
        }
        for (int i = 0; i < body.size(); i++) {
            boolean leadsToCondition = i < end;
            switch (body.get(i)) {
                case StoreInstruction store -> stored.add(store.slot());
                case IncrementInstruction increment -> stored.add(increment.slot());
                case LoadInstruction load when leadsToCondition -> tested.add(load.slot());
                case InvokeInstruction call when leadsToCondition ->
                    testsObject |= !call.owner().name().equalsString(THREAD);
                default -> { }
            }
        }
        return !stored.isEmpty() && (testsObject || stored.stream().anyMatch(tested::contains));
    }

    private static boolean isCondition(Instruction instruction) {
        return switch (instruction.opcode().kind()) {
            case BRANCH -> instruction.opcode() != Opcode.GOTO;
            case TABLE_SWITCH, LOOKUP_SWITCH -> true;
            default -> false;
        };
    }
}
