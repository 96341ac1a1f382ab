package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One class of a server, with simulated monitors, clocks and statics. In the listed packages, it also gets a scheduling
 * point before each monitor, volatile field and atomic operation, and before each call of java.util.concurrent.
 * Its logic changes only where an adapter intercepts a call.
 */
final class ClassRewrite {
    private static final Pattern ATOMIC =
        Pattern.compile("(weakC|c)ompareAnd.*|getAnd.*|putOrdered.*|.*(Volatile|Acquire|Release|Opaque)");

    private final Classes classes;
    private final Options options;
    private final ClassModel type;
    private final String name;
    private final StaticUses uses;
    /** Null if all processes share the statics. */
    private final OwnStatics statics;
    private final boolean hasPlainPoints;
    private final boolean usesOwnHash;
    private boolean isListed;
    private int points;

    /**
     * The choices for all classes of a core. Methods are named by {@link Bytecode#key}.
     *
     * @param packages the beginnings of the internal names of the classes with scheduling points; none stands for all
     * @param wrappedNatives the native methods of the JDK whose callers must call a wrapper
     * @param interceptors the methods that are marked with {@code Intercepts}, by the method that they replace
     * @param tests null unless the core runs tests
     */
    record Options(List<String> packages, Set<String> wrappedNatives, Map<String, MethodModel> interceptors,
        TestRules tests) {
        boolean isListed(String name) {
            boolean isOfPackages = packages.isEmpty() || packages.stream().anyMatch(name::startsWith);
            return tests == null ? isOfPackages : tests.hasPoints(name) && (isOfPackages || tests.isOwn(name));
        }
    }

    ClassRewrite(Classes classes, Options options, ClassModel type) {
        this.classes = classes;
        this.options = options;
        this.type = type;
        name = Bytecode.nameOf(type);
        isListed = options.isListed(name);
        hasPlainPoints = isListed && options.tests != null && options.tests.isOwn(name);
        usesOwnHash = isListed && options.tests != null && TestCode.usesOwnHash(type);
        uses = new StaticUses(classes, type);
        statics = classes.hasOwnStatics(name) ? new OwnStatics(classes, type) : null;
    }

    /** Empty if the class stays as it is. */
    Optional<byte[]> bytes() {
        try {
            return write();
        } catch (IllegalArgumentException e) {
            // A generated method may fit into the JVM's 64 KiB only without scheduling points.
            isListed = false;
            return write();
        }
    }

    private Optional<byte[]> write() {
        List<MethodModel> changed = type.methods().stream().filter(this::changes).toList();
        if (statics == null && changed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Bytecode.FILES.build(type.thisClass(), ConstantPoolBuilder.of(type), copy -> {
            for (ClassElement element : type) {
                if (element instanceof MethodModel method && changed.contains(method)) {
                    addMethod(copy, method);
                } else {
                    copy.with(element);
                }
            }
            // The added code needs invokedynamic, and static methods in interfaces.
            if (type.majorVersion() < ClassFile.JAVA_8_VERSION) {
                copy.withVersion(ClassFile.JAVA_8_VERSION, 0);
            }
            if (statics != null) {
                statics.addMembers(copy);
            }
            if (options.tests != null) {
                TestCode.addNotes(copy, type);
            }
        }));
    }

    private boolean changes(MethodModel method) {
        return method.code().orElse(null) instanceof CodeModel code && (statics != null && statics.changes(method)
            || Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED) || !code.exceptionHandlers().isEmpty()
            || runsOnce(method) || ThreadEntry.isPossible(method) || KitClasses.mayBeAskedOf(method)
            || assignsHash(method) || countsVainSteps() && EmptyLoops.areIn(code)
            // The code for an Around needs the newer version of the class file, too.
            || method.methodName().stringValue().endsWith(Bytecode.ADDED)
            || Bytecode.hasInstruction(method,
                it -> isPoint(it) || hasTestCode(method, it) || replacement(method, it) != null));
    }

    /** The constants of a shared class must not get the identity hashes of the first run. */
    private boolean runsOnce(MethodModel method) {
        return options.tests != null && Bytecode.isInitializer(method) && statics == null;
    }

    private boolean countsVainSteps() {
        return isListed && options.tests != null;
    }

    private boolean assignsHash(MethodModel method) {
        return usesOwnHash && method.methodName().equalsString("<init>");
    }

    private void addMethod(ClassBuilder copy, MethodModel method) {
        MethodCopy changed = new MethodCopy(method, (code, element) -> instruction(method, code, element));
        ThreadEntry.adapt(method, changed);
        if (KitClasses.mayBeAskedOf(method)) {
            changed.before(KitClasses::answer);
        }
        if (statics != null) {
            statics.adapt(method, changed);
        }
        if (runsOnce(method)) {
            changed.asSharedCode(name);
        }
        if (isListed && Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED)) {
            changed.before(this::addPoint);
        }
        if (countsVainSteps()) {
            changed.withCountedVainSteps();
        }
        changed.withMarkedHandlers().withSimulatedMonitor(type.thisClass().asSymbol()).addTo(copy);
    }

    private void instruction(MethodModel method, CodeBuilder code, CodeElement element) {
        if (isPoint(element)) {
            addPoint(code);
        }
        if (element instanceof ReturnInstruction && assignsHash(method)) {
            TestCode.assignHash(code);
        }
        Consumer<CodeBuilder> own = Objects.requireNonNullElse(replacement(method, element), it -> it.with(element));
        if (hasTestCode(method, element)) {
            TestCode.write(code, method, (InvokeInstruction) element, () -> own.accept(code));
        } else {
            own.accept(code);
        }
    }

    private boolean hasTestCode(MethodModel method, CodeElement element) {
        return isListed && hasPlainPoints && element instanceof InvokeInstruction call
            && TestCode.surrounds(method, call);
    }

    private void addPoint(CodeBuilder code) {
        int place = (name.hashCode() + ++points) * 0x9E3779B9;
        code.loadConstant(place ^ place >>> 15).invokestatic(Bytecode.SIM, "point", MethodTypeDesc.of(CD_void, CD_int));
    }

    private boolean isPoint(CodeElement element) {
        if (isListed && hasPlainPoints && TestRules.isPlainAccess(classes, element)) {
            return true;
        }
        return isListed && switch (element) {
            case InvokeInstruction call -> switch (call.owner().asInternalName()) {
                case "java/lang/invoke/VarHandle", "sun/misc/Unsafe" -> ATOMIC.matcher(call.name()).matches();
                case "java/util/concurrent/TimeUnit" -> false;
                case String owner -> owner.startsWith("java/util/concurrent/") && !call.name().equalsString("<init>");
            };
            case FieldInstruction access ->
                classes.declarationOf(access) instanceof FieldModel field && field.flags().has(AccessFlag.VOLATILE);
            default -> "enter".equals(Bytecode.monitorCall(element));
        };
    }

    /** Null if the instruction stays. */
    private Consumer<CodeBuilder> replacement(MethodModel method, CodeElement element) {
        if (Bytecode.monitorCall(element) != null) {
            return code -> Bytecode.simulateMonitor(code, element);
        }
        return switch (element) {
            case FieldInstruction stream when stream.owner().name().equalsString("java/lang/System") -> code -> code
                .with(stream).invokestatic(Bytecode.runtime("descriptors.StandardStreams"), stream.name().stringValue(),
                    MethodTypeDesc.of(stream.typeSymbol(), stream.typeSymbol()));
            case InvokeInstruction call when call.opcode() != Opcode.INVOKESPECIAL -> ofCall(call);
            case InvokeDynamicInstruction site
                when Bytecode.refersTo(site, it -> options.wrappedNatives.contains(Bytecode.key(it))) ->
                code -> code.invokedynamic(Bytecode.withWrapper(site));
            default -> uses.replacement(method, element);
        };
    }

    private Consumer<CodeBuilder> ofCall(InvokeInstruction call) {
        String key = Bytecode.key(call.method());
        if (options.wrappedNatives.contains(key)) {
            return code -> Bytecode.callWrapper(code.invokestatic(Bytecode.SIM, "readsClock", MTD_void), call);
        }
        if (key.startsWith("java/lang/management/ManagementFactory.getPlatformMBeanServer(")) {
            return code -> code
                .invokestatic(ClassDesc.of("kraftbed.host.Jmx"), "getPlatformMBeanServer", call.typeSymbol());
        }
        return options.interceptors.get(key) instanceof MethodModel method && !Bytecode.ownerOf(method).equals(name)
            ? code -> code.invokestatic(ClassDesc.ofInternalName(Bytecode.ownerOf(method)), call.name().stringValue(),
                method.methodTypeSymbol())
            : null;
    }
}
