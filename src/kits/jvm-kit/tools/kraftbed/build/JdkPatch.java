package kraftbed.build;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;

import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes the changed classes of this JDK, as a jar for each module that {@code --patch-module} takes. */
final class JdkPatch {
    /** The lists beside the jars: the patched modules, the public wrapped natives, and the classes with own statics. */
    static final String MODULES = "modules.txt";
    static final String NATIVES = "natives.txt";
    static final String OWN_STATICS = "own-statics.txt";

    private final Jdk jdk;
    private final Hooks hooks;
    private final Natives natives;
    private final ProcessFields fields;
    /** The fields with a hook, or with a value for each process. */
    private final Set<String> changedFields = new HashSet<>();

    private JdkPatch(Path runtime) throws IOException {
        jdk = new Jdk();
        hooks = new Hooks(runtime, jdk);
        natives = new Natives(jdk, hooks);
        fields = new ProcessFields(jdk);
        changedFields.addAll(fields.names());
        changedFields.addAll(hooks.ofFields.keySet());
        JdkRules.RUN_ONCE.forEach(name -> jdk.methods(name).findAny().orElseThrow(() -> Jdk.lacks(name)));
    }

    /** The kit's folder has the compiled runtime, which becomes a part of java.base. */
    static void write(Path kit) throws IOException {
        Path runtime = kit.resolve("runtime");
        JdkPatch patch = new JdkPatch(runtime);
        List<String> modules = new ArrayList<>();
        for (String module : patch.jdk.byModule.keySet()) {
            Map<String, byte[]> changed = module.equals("java.base") ? filesOf(runtime) : new TreeMap<>();
            patch.jdk.classesOf(module).forEach(type ->
                patch.new OneClass(type).bytes().ifPresent(it -> changed.put(Bytecode.nameOf(type) + ".class", it)));
            if (!changed.isEmpty()) {
                modules.add(module);
                try (StoredJar jar = new StoredJar(kit.resolve(module + ".jar"))) {
                    changed.forEach(jar::add);
                }
            }
        }
        Files.write(kit.resolve(MODULES), modules);
        Files.write(kit.resolve(OWN_STATICS), patch.jdk.withOwnStatics);
        Files.write(kit.resolve(NATIVES), patch.natives.wrapped.keySet().stream()
            .filter(key -> Bytecode.has(patch.natives.wrapped.get(key), ClassFile.ACC_PUBLIC)).toList());
    }

    private static Map<String, byte[]> filesOf(Path folder) throws IOException {
        Map<String, byte[]> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                found.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return found;
    }

    /** The changes of one class. */
    private final class OneClass {
        private final ClassModel type;
        private final String name;
        private final StaticUses uses;
        /** Null if all processes share the statics. */
        private final OwnStatics statics;
        private final boolean hasSimulatedMonitors;
        private final boolean hasBothMonitors;

        OneClass(ClassModel type) {
            this.type = type;
            name = Bytecode.nameOf(type);
            uses = new StaticUses(jdk, type);
            statics = jdk.hasOwnStatics(name) ? new OwnStatics(jdk, type) : null;
            hasSimulatedMonitors = JdkRules.hasSimulatedMonitors(name);
            hasBothMonitors = JdkRules.hasBothMonitors(name);
        }

        /** Empty if the class stays as it is. */
        Optional<byte[]> bytes() {
            boolean isSuspect =
                hasSimulatedMonitors || hasBothMonitors || !JdkRules.isText(type) && namesChangedMember();
            List<MethodModel> changed = type.methods().stream().filter(method -> hasChangedFrame(method)
                || isSuspect && Bytecode.hasInstruction(method,
                    it -> hasBothMonitors && it instanceof MonitorInstruction || replacement(method, it) != null))
                .toList();
            if (changed.isEmpty() && statics == null) {
                return Optional.empty();
            }
            return Optional.of(Bytecode.FILES.build(type.thisClass(), ConstantPoolBuilder.of(type), copy -> {
                for (ClassElement element : type) {
                    if (!(element instanceof MethodModel method && changed.contains(method))) {
                        copy.with(element);
                    } else if (natives.isWrapped(method)) {
                        natives.addTo(copy, method);
                    } else {
                        copyOf(method).addTo(copy);
                    }
                }
                addMembers(copy);
            }));
        }

        private boolean namesChangedMember() {
            for (PoolEntry entry : type.constantPool()) {
                if (entry instanceof FieldRefEntry field ? changedFields.contains(Bytecode.nameOf(field))
                    || jdk.hasOwnStatics(field.owner().asInternalName())
                    : entry instanceof MemberRefEntry method && natives.targetOf(method) != null) {
                    return true;
                }
            }
            return jdk.ancestry(name).stream().map(Bytecode::nameOf).anyMatch(jdk::hasOwnStatics);
        }

        /** Whether the method gets code around its own. */
        private boolean hasChangedFrame(MethodModel method) {
            if (Bytecode.has(method, ClassFile.ACC_NATIVE | ClassFile.ACC_ABSTRACT)) {
                return natives.isWrapped(method);
            }
            return hooks.of(method) != null || runsOnce(method) || BufferWrites.CLASSES.contains(name)
                || ThreadEntry.isPossible(method) || statics != null && statics.changes(method) || hasSimulatedMonitors
                && (Bytecode.has(method, ClassFile.ACC_SYNCHRONIZED)
                    || !method.code().orElseThrow().exceptionHandlers().isEmpty());
        }

        private boolean runsOnce(MethodModel method) {
            return Bytecode.isInitializer(method) ? statics == null && !type.flags().has(AccessFlag.SYNTHETIC)
                : JdkRules.RUN_ONCE.contains(name + "." + method.methodName());
        }

        private void addMembers(ClassBuilder copy) {
            if (statics != null) {
                statics.addMembers(copy);
            }
            if (JdkRules.MARKED.contains(name)) {
                copy.withField("mark" + Bytecode.ADDED, CD_Object, ClassFile.ACC_PRIVATE | ClassFile.ACC_TRANSIENT);
            }
            if (name.equals("java/lang/Class")) {
                copy.withMethodBody("hashCode", MethodTypeDesc.of(CD_int), ClassFile.ACC_PUBLIC, code -> code.aload(0)
                    .invokestatic(Bytecode.runtime("system.Hashes"), "ofClass", MethodTypeDesc.of(CD_int, CD_Class))
                    .ireturn());
            }
        }

        private MethodCopy copyOf(MethodModel method) {
            ClassDesc self = type.thisClass().asSymbol();
            Hooks.Hook hook = hooks.of(method);
            MethodCopy copy = new MethodCopy(method, (code, element) -> {
                if (hook != null && element instanceof ReturnInstruction) {
                    hook.atReturn(code, method);
                }
                Objects.requireNonNullElse(replacement(method, element), it -> it.with(element)).accept(code);
            });
            ThreadEntry.adapt(method, copy);
            if (hook != null) {
                copy.before(code -> hook.atEntry(code, method));
            }
            if (statics != null) {
                statics.adapt(method, copy);
            }
            if (runsOnce(method)) {
                copy.asSharedCode(name);
            }
            if (BufferWrites.CLASSES.contains(name)) {
                BufferWrites.adapt(self, method, copy);
            }
            if (hasBothMonitors) {
                copy.withBothMonitors();
            }
            return hasSimulatedMonitors ? copy.withSimulatedMonitor(self).withMarkedHandlers() : copy;
        }

        /** Null if the instruction stays. */
        private Consumer<CodeBuilder> replacement(MethodModel method, CodeElement element) {
            boolean isSharedInitializer = statics == null && Bytecode.isInitializer(method);
            return switch (element) {
                case InvokeInstruction call when natives.targetOf(call.method()) instanceof MethodModel target ->
                    // The clock salts the order of Set.of and Map.of.
                    name.equals("java/util/ImmutableCollections") ? code -> code.loadConstant(1L)
                    : isSharedInitializer && hooks.of(target) == null ? null : code -> Bytecode.callWrapper(code, call);
                case InvokeDynamicInstruction site when Bytecode.refersTo(site, it -> natives.targetOf(it) != null) ->
                    code -> code.invokedynamic(Bytecode.withWrapper(site));
                case FieldInstruction access when !isSharedInitializer && access.opcode() == Opcode.GETSTATIC
                    && hooks.ofFields.get(Bytecode.nameOf(access.field())) instanceof Hooks.Hook hook ->
                    code -> hook.call(code.with(access));
                case FieldInstruction access when !isSharedInitializer
                    && fields.names().contains(Bytecode.nameOf(access.field())) -> code -> fields.access(code, access);
                default -> hasSimulatedMonitors && Bytecode.monitorCall(element) != null
                    ? code -> Bytecode.simulateMonitor(code, element) : uses.replacement(method, element);
            };
        }
    }
}
