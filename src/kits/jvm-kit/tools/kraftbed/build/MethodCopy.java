package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes a method again, with code before it and on each way out of it. A function writes the instructions that
 * {@link Bytecode#mayChange}.
 */
final class MethodCopy {
    private final MethodModel method;
    private final BiConsumer<CodeBuilder, CodeElement> instructions;
    private String name;
    private int flags;
    private Consumer<CodeBuilder> before = _ -> { };
    private Consumer<CodeBuilder> after;
    private boolean marksHandlers;
    private boolean countsVainSteps;
    private boolean hasBothMonitors;

    MethodCopy(MethodModel method, BiConsumer<CodeBuilder, CodeElement> instructions) {
        this.method = method;
        this.instructions = instructions;
        name = method.methodName().stringValue();
        flags = method.flags().flagsMask();
    }

    MethodCopy named(String other, int otherFlags) {
        name = other;
        flags = otherFlags;
        return this;
    }

    MethodCopy before(Consumer<CodeBuilder> code) {
        before = before.andThen(code);
        return this;
    }

    /** The code runs before that of earlier calls, also after an exception. */
    MethodCopy after(Consumer<CodeBuilder> code) {
        after = after == null ? code : code.andThen(after);
        return this;
    }

    /** The method of this class works once for all processes, so it must not affect a run. */
    void asSharedCode(String owner) {
        before(code -> code.loadConstant(owner.replace('/', '.'))
            .invokestatic(Bytecode.SIM, "beginShared", MethodTypeDesc.of(CD_void, CD_String)));
        after(code -> code.invokestatic(Bytecode.SIM, "endShared", MTD_void));
    }

    /** Each exception handler calls {@code Sim.caught}. The JIT does not compile that along with a real monitor. */
    MethodCopy withMarkedHandlers() {
        marksHandlers = true;
        return this;
    }

    /** Each exception handler, and each round of the {@link EmptyLoops}, counts towards the thread's spinning. */
    MethodCopy withCountedVainSteps() {
        countsVainSteps = true;
        return this;
    }

    /** If the method is synchronized, it gets a simulated monitor. */
    MethodCopy withSimulatedMonitor(ClassDesc owner) {
        if (!Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED)) {
            return this;
        }
        flags &= ~ClassFile.ACC_SYNCHRONIZED;
        Consumer<CodeBuilder> monitor = Bytecode.has(method, ClassFile.ACC_STATIC)
            ? code -> code.loadConstant(owner) : code -> code.aload(0);
        return before(monitor.andThen(code -> code.invokestatic(Bytecode.MONITORS, "enter", Bytecode.TAKES_OBJECT)))
            .after(monitor.andThen(code -> code.invokestatic(Bytecode.MONITORS, "exit", Bytecode.TAKES_OBJECT)));
    }

    /** Each synchronized block keeps its real monitor, and gets a simulated one around it. */
    MethodCopy withBothMonitors() {
        hasBothMonitors = true;
        return this;
    }

    void addTo(ClassBuilder type) {
        type.withMethod(name, method.methodTypeSymbol(), flags, copy -> {
            for (MethodElement part : method) {
                if (part instanceof CodeModel original) {
                    copy.withCode(code -> write(code, original));
                } else if (!(part instanceof AccessFlags)) {
                    copy.with(part);
                }
            }
        });
    }

    private void write(CodeBuilder code, CodeModel original) {
        Handlers handlers = new Handlers(original);
        EmptyLoops loops = new EmptyLoops();
        original.elementStream().filter(LineNumber.class::isInstance).findFirst()
            .filter(_ -> Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED)).ifPresent(code::with);
        before.accept(code);
        Label start = code.newBoundLabel();
        boolean isInOpening = false;
        for (CodeElement element : original) {
            if (after != null && element instanceof ReturnInstruction) {
                after.accept(code);
            }
            if (countsVainSteps && loops.repeatsAt(element)) {
                code.invokestatic(Bytecode.SIM, "repeats", MTD_void);
            }
            isInOpening = handlers.beginsAt(element) || isInOpening && !Handlers.endsOpening(element);
            if (element instanceof ExceptionCatch range) {
                handlers.withoutOpening(range).ifPresent(code);
            } else if (!Bytecode.mayChange(element)) {
                code.with(element);
            } else if (!(hasBothMonitors && element instanceof MonitorInstruction)) {
                instructions.accept(code, element);
            } else if (isInOpening) {
                // While the real monitor is held, the JIT needs a handler for each call. An opening has none.
                Bytecode.simulateMonitor(code.dup().with(element), element);
            } else {
                Bytecode.simulateMonitor(code.dup(), element);
                code.with(element);
            }
            if (marksHandlers && handlers.beginsAt(element)) {
                code.invokestatic(Bytecode.SIM, "caught", MTD_void);
            }
            if (countsVainSteps && handlers.beginsAt(element)) {
                code.invokestatic(Bytecode.SIM, "handles", MTD_void);
            }
        }
        if (after != null) {
            Label end = code.newBoundLabel();
            code.invokestatic(Bytecode.SIM, "caught", MTD_void);
            after.accept(code);
            code.athrow().exceptionCatchAll(start, end, end);
        }
    }
}
