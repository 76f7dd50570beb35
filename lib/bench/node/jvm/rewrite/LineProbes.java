package bench.node.jvm.rewrite;

import module java.base;
import java.lang.classfile.Attributes;
import java.lang.classfile.Instruction;
import bench.finding.Frame;
import bench.node.stack.LineListener;

/**
 * Makes a method report its lines to the {@link LineListener} of its {@link Machine}. A probe leaves the operand stack
 * as it was, and does not jump, so the stack maps stay valid.
 */
public final class LineProbes implements CodeTransform {
    private static final ClassDesc SELF = Redirects.describe(LineProbes.class);
    private static final MethodTypeDesc AT_LINE = MethodTypeDesc.ofDescriptor("(Ljava/lang/String;I)V");
    private static final MethodTypeDesc OF_EXCEPTION = MethodTypeDesc.ofDescriptor("(Ljava/lang/Throwable;)V");

    /** What javac and scalac call the body of a lambda. Scala's {@code $adapted} only boxes the arguments of one. */
    private static final Pattern LAMBDA_BODY = Pattern.compile("(lambda|\\$anonfun)\\$.*(?<!\\$adapted)");

    private final String file;
    private final Set<Label> handlers;
    private final Set<Integer> loopHeads;

    /** A constructor begins with the line of its head, or of its class if the compiler has added it. */
    private boolean isAtHead;

    private int line;
    private boolean beginsLine;
    private boolean beginsHandler;

    LineProbes(String file, CodeAttribute original) {
        this.file = file;
        this.handlers =
                original.exceptionHandlers().stream()
                        .filter(handler -> handler.catchType().isPresent())
                        .map(ExceptionCatch::handler)
                        .collect(Collectors.toSet());
        this.loopHeads = loopHeads(original);
        this.isAtHead = original.parent().orElseThrow().methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    public static void executes(String file, int line) {
        Machine.current().lines().executes(new Frame(file, line));
    }

    public static void branches(String file, int line) {
        Machine.current().lines().branches(new Frame(file, line));
    }

    public static void acted(String file, int line) {
        Machine.current().lines().acted(new Frame(file, line));
    }

    public static void caught(Throwable exception) {
        Machine.current().lines().caught(exception);
    }

    /** False for what the compiler adds, such as the accessors of a record, which have the line of its declaration. */
    static boolean isHandwritten(ClassModel type, MethodModel method) {
        String name = method.methodName().stringValue();
        if (name.equals(ConstantDescs.CLASS_INIT_NAME) || method.flags().has(AccessFlag.SYNTHETIC)) {
            return LAMBDA_BODY.matcher(name).matches();
        } else if (isScalaAccessor(type, method)) {
            return false;
        }
        boolean mayBeImplicit =
                type.findAttribute(Attributes.record())
                        .filter(record ->
                                Set.of(ConstantDescs.INIT_NAME, "equals", "hashCode", "toString").contains(name)
                                        || record.components().stream()
                                                .anyMatch(part -> part.name().equalsString(name)))
                        .isPresent();
        return !mayBeImplicit
                || method.code().stream().flatMap(CodeModel::elementStream).filter(LineNumber.class::isInstance).count()
                        > 1;
    }

    /** Scala reads a field {@code x} through a method {@code x}, and assigns it through {@code x_$eq}. */
    private static boolean isScalaAccessor(ClassModel type, MethodModel method) {
        Optional<SourceFileAttribute> source = type.findAttribute(Attributes.sourceFile());
        if (source.isEmpty() || !source.get().sourceFile().stringValue().endsWith(".scala")) {
            return false;
        }
        String name = method.methodName().stringValue();
        boolean mayBeGetter = method.methodTypeSymbol().parameterCount() == 0;
        return type.fields().stream()
                .map(field -> field.fieldName().stringValue())
                .anyMatch(field -> name.equals(mayBeGetter ? field : field + "_$eq"));
    }

    /** The lines that backward jumps lead to. */
    static Set<Integer> loopHeads(CodeAttribute code) {
        Map<Label, Integer> lines = new HashMap<>();
        List<Label> labels = new ArrayList<>();
        Set<Integer> heads = new HashSet<>();
        int line = 0;
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                labels.add(target.label());
            } else if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction) {
                while (!labels.isEmpty()) {
                    lines.put(labels.removeLast(), line);
                }
            }
            if (element instanceof BranchInstruction jump && lines.containsKey(jump.target())) {
                heads.add(lines.get(jump.target()));
            }
        }
        return heads;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case NewObjectInstruction _ -> { // stack maps know the new object by the label of this instruction
                code.with(element);
                probeBefore(code, element);
            }
            case Instruction _ -> {
                probeBefore(code, element);
                code.with(element);
                if (mayChangeState(element)) {
                    probe(code, "acted");
                }
            }
            default -> {
                beginsHandler |= element instanceof LabelTarget target && handlers.contains(target.label());
                if (element instanceof LineNumber number) {
                    line = number.line();
                    beginsLine = !isAtHead;
                    isAtHead = false;
                }
                code.with(element);
            }
        }
    }

    private void probeBefore(CodeBuilder code, CodeElement instruction) {
        if (beginsHandler && instruction instanceof StoreInstruction) {
            code.dup().invokestatic(SELF, "caught", OF_EXCEPTION);
        }
        if (beginsLine) {
            probe(code, "executes");
        }
        if (isChoice(instruction) && !loopHeads.contains(line)) {
            probe(code, "branches");
        }
        beginsHandler = false;
        beginsLine = false;
    }

    private static boolean isChoice(CodeElement instruction) {
        return instruction instanceof BranchInstruction jump
                        && jump.opcode() != Opcode.GOTO
                        && jump.opcode() != Opcode.GOTO_W
                || instruction instanceof TableSwitchInstruction
                || instruction instanceof LookupSwitchInstruction;
    }

    private static boolean mayChangeState(CodeElement instruction) {
        return instruction instanceof InvokeInstruction call
                        && !call.owner().matches(ConstantDescs.CD_Object)
                        && !call.owner().asInternalName().startsWith("bench/node/") // an earlier pass has added that
                || instruction instanceof ArrayStoreInstruction
                || instruction instanceof FieldInstruction field
                        && (field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC);
    }

    private void probe(CodeBuilder code, String name) {
        code.loadConstant(file).loadConstant(line).invokestatic(SELF, name, AT_LINE);
    }
}
