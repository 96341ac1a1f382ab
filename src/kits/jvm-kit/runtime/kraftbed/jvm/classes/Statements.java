package kraftbed.jvm.classes;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftbed.jvm.threads.Sim;

/**
 * Names a place in the program without its line number, so that a baseline knows the place after an edit of the file.
 *
 * <p>A statement is known by its constants and by the names of its variables and methods. Numbers inside texts do not
 * count. Equal statements of one method are numbered.
 */
public final class Statements {
    /** JaCoCo loads its array, an index and a value before it stores that value. */
    private static final int LOADS_OF_PROBE = 3;

    private final CodeAttribute code;
    private final List<LocalVariable> variables;
    private final List<Statement> all = new ArrayList<>();

    private record Statement(String words, Set<Integer> lines) { }

    private Statements(CodeAttribute code) {
        this.code = code;
        variables = code.elementStream().filter(LocalVariable.class::isInstance).map(LocalVariable.class::cast)
            .toList();
        split();
    }

    /** For example {@code QueueTest.drains}. A lambda has the name of the method that contains the lambda. */
    public static String methodOf(StackTraceElement frame) {
        String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
        return (type + "." + frame.getMethodName().replace("lambda$", "")).replaceAll("\\$\\d+|\\$kit", "");
    }

    /** The method, and a hash of the statements in the frame's line, if the class file has its lines. */
    public static String nameOf(StackTraceElement frame) {
        // Reading the class file must not change the run.
        return Sim.unhooked(() -> {
            Set<String> found = new TreeSet<>();
            for (MethodModel method : methodsOf(frame)) {
                CodeModel body = method.code().orElse(null);
                if (body instanceof CodeAttribute code) {
                    found.addAll(new Statements(code).inLine(frame.getLineNumber()));
                }
            }
            return methodOf(frame) + (found.isEmpty() ? "" : ", statement " + Integer.toHexString(found.hashCode()));
        });
    }

    private static List<MethodModel> methodsOf(StackTraceElement frame) {
        byte[] bytes = ProgramClasses.readOriginal(frame.getClassName().replace('.', '/') + ".class");
        return bytes == null ? List.of() : ClassFile.of().parse(bytes).methods().stream()
            .filter(method -> method.methodName().equalsString(frame.getMethodName())).toList();
    }

    private List<String> inLine(int line) {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Statement statement = all.get(i);
            if (statement.lines.contains(line)) {
                long twins = all.subList(0, i).stream().filter(it -> it.words.equals(statement.words)).count();
                found.add(statement.words + " #" + twins);
            }
        }
        return found;
    }

    private void split() {
        List<String> words = new ArrayList<>();
        Set<Integer> lines = new HashSet<>();
        int line = -1;
        int offset = 0;
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                if (instruction.opcode() == Opcode.BASTORE) {
                    words.subList(Math.max(0, words.size() - LOADS_OF_PROBE), words.size()).clear();
                } else {
                    words.add(wordOf(instruction, offset));
                }
                // A statement belongs to the lines in which it can throw or wait.
                if (!isSilent(instruction)) {
                    lines.add(line);
                }
                if (endsStatement(instruction)) {
                    String text = words.stream().filter(it -> !it.isEmpty()).collect(Collectors.joining(" "));
                    all.add(new Statement(text, lines));
                    words = new ArrayList<>();
                    lines = new HashSet<>();
                }
                offset += instruction.sizeInBytes();
            }
        }
    }

    private String wordOf(Instruction instruction, int offset) {
        return switch (instruction) {
            case ConstantInstruction constant when constant.constantValue() instanceof String text -> masked(text);
            case ConstantInstruction constant -> String.valueOf(constant.constantValue());
            case LoadInstruction load -> variables.stream().filter(it -> it.slot() == load.slot()
                    && code.labelToBci(it.startScope()) <= offset && offset < code.labelToBci(it.endScope()))
                .map(it -> it.name().stringValue()).findAny().orElse("");
            case FieldInstruction access -> access.name().stringValue();
            case InvokeInstruction call -> masked(call.name().stringValue());
            // The constant parts of a joined text.
            case InvokeDynamicInstruction site -> site.bootstrapArgs().stream().filter(String.class::isInstance)
                .map(it -> masked((String) it)).collect(Collectors.joining());
            default -> "";
        };
    }

    private static String masked(String text) {
        return text.replaceAll("\\d+", "N");
    }

    private static boolean isSilent(Instruction instruction) {
        return instruction.opcode() == Opcode.BASTORE || switch (instruction.opcode().kind()) {
            case LOAD, STORE, CONSTANT, BRANCH, RETURN, STACK, INCREMENT -> true;
            default -> false;
        };
    }

    /** These instructions leave no value for a later one. */
    private static boolean endsStatement(Instruction instruction) {
        if (instruction instanceof InvokeInstruction call) {
            return call.type().stringValue().endsWith("V") && !call.name().equalsString("<init>");
        }
        return switch (instruction.opcode()) {
            case POP, POP2, PUTFIELD, PUTSTATIC, ATHROW, MONITORENTER, MONITOREXIT -> true;
            default -> switch (instruction.opcode().kind()) {
                case STORE, INCREMENT, RETURN -> true;
                default -> false;
            };
        };
    }
}
