package kraftbed.build;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the loops that store no value, such as {@code while (thread.isAlive()) { }}. Such a loop most likely waits for
 * another thread, and may have no scheduling point. It gets the elements of one method in their order.
 */
final class EmptyLoops {
    /** The labels since the last instruction that makes progress. */
    private final Set<Label> open = new HashSet<>();

    static boolean areIn(CodeModel code) {
        EmptyLoops loops = new EmptyLoops();
        boolean[] isFound = {false};
        code.forEach(element -> isFound[0] |= loops.repeatsAt(element));
        return isFound[0];
    }

    /** Whether this element jumps back to the beginning of such a loop. */
    boolean repeatsAt(CodeElement element) {
        if (element instanceof LabelTarget target) {
            open.add(target.label());
        } else if (element instanceof Instruction instruction && makesProgress(instruction)) {
            open.clear();
        }
        return element instanceof BranchInstruction jump && open.contains(jump.target());
    }

    /** JaCoCo marks each branch with a store into an array of bytes. */
    private static boolean makesProgress(Instruction instruction) {
        return switch (instruction.opcode().kind()) {
            case STORE, INCREMENT -> true;
            case ARRAY_STORE -> instruction.opcode() != Opcode.BASTORE;
            case FIELD_ACCESS -> instruction.opcode() == Opcode.PUTFIELD || instruction.opcode() == Opcode.PUTSTATIC;
            case INVOKE -> ((InvokeInstruction) instruction).name().stringValue().matches("has[A-Z].*|next.*");
            default -> false;
        };
    }
}
