package kraftbed.build;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The exception handlers of one method.
 *
 * <p>A handler's <em>opening</em> is its first instructions, as far as they cannot throw: loads, stores and the exit
 * of a monitor. Compilers let the handler of {@code finally} or {@code synchronized} cover its own opening. The
 * rewrite puts calls there, and HotSpot's quick compiler refuses a method whose handler covers a call of its own.
 */
final class Handlers {
    /** By the label of each handler, the labels in its opening and at the end of it. */
    private final Map<Label, List<Label>> openings = new HashMap<>();

    Handlers(CodeModel code) {
        code.exceptionHandlers().forEach(range -> openings.put(range.handler(), new ArrayList<>()));
        if (openings.isEmpty()) {
            return;
        }
        List<Label> opening = null;
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                if (opening != null) {
                    opening.add(target.label());
                }
                opening = openings.getOrDefault(target.label(), opening);
            } else if (endsOpening(element)) {
                opening = null;
            }
        }
    }

    static boolean endsOpening(CodeElement element) {
        return element instanceof Instruction instruction && instruction.opcode() != Opcode.MONITOREXIT
            && !(element instanceof LoadInstruction || element instanceof StoreInstruction);
    }

    boolean beginsAt(CodeElement element) {
        return element instanceof LabelTarget target && openings.containsKey(target.label());
    }

    /** If the range ends in the opening of its own handler, it ends before that handler. Empty if nothing is left. */
    Optional<ExceptionCatch> withoutOpening(ExceptionCatch range) {
        List<Label> opening = openings.get(range.handler());
        if (!opening.contains(range.tryEnd())) {
            return Optional.of(range);
        }
        return range.tryStart() == range.handler() || opening.contains(range.tryStart()) ? Optional.empty()
            : Optional.of(ExceptionCatch.of(range.handler(), range.tryStart(), range.handler(), range.catchType()));
    }
}
