package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.LineProbes;
import java.lang.classfile.Instruction;

/**
 * Instruments a method so that it reports the source lines that it executes, for the trace of a failure.
 *
 * <p>A <i>probe</i> is an inserted call of a method of {@link LineProbes}. A probe leaves the operand stack as it was
 * and does not jump, so the stack maps stay valid.
 */
final class LineProbeInserter implements CodeTransform {
    private static final ClassDesc PROBES = Bytecode.describe(LineProbes.class);
    private static final MethodTypeDesc TAKES_FILE_AND_LINE = MethodTypeDesc.ofDescriptor("(Ljava/lang/String;I)V");
    private static final MethodTypeDesc TAKES_EXCEPTION = MethodTypeDesc.ofDescriptor("(Ljava/lang/Throwable;)V");

    private final String file;

    private final Set<Label> catchBlocks;

    /** The source lines at which loops begin. */
    private final Set<Integer> loopHeads;

    /**
     * Whether the next line number is the first of a constructor. That line is not reported, because it is only the
     * declaration of the constructor, or of the class if the constructor is implicit.
     */
    private boolean isAtConstructorHead;

    /** The source line of the next instruction. */
    private int line;

    // Whether the next instruction is the first of a line, or of a catch block.
    private boolean beginsLine;
    private boolean beginsCatchBlock;

    /** @param file the source file that the probes name */
    LineProbeInserter(String file, CodeAttribute original) {
        this.file = file;
        this.catchBlocks = Bytecode.catchBlocks(original);
        this.loopHeads = BackwardJumps.loopHeads(original);
        this.isAtConstructorHead = original.parent().orElseThrow().methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case NewObjectInstruction creation -> {
                // Stack maps identify an uninitialized object by the label of its "new", so probes go after the "new".
                code.with(creation);
                emitPendingProbes(code, creation);
            }
            case Instruction instruction -> {
                emitPendingProbes(code, instruction);
                code.with(instruction);
                if (mayChangeState(instruction)) {
                    emitProbe(code, "acted");
                }
            }
            default -> {
                trackPosition(element);
                code.with(element);
            }
        }
    }

    /** Notes the labels and line numbers that precede an instruction. */
    private void trackPosition(CodeElement element) {
        if (element instanceof LabelTarget target && catchBlocks.contains(target.label())) {
            beginsCatchBlock = true;
        }
        if (element instanceof LineNumber number) {
            line = number.line();
            beginsLine = !isAtConstructorHead;
            isAtConstructorHead = false;
        }
    }

    /** Emits the probes that report the start of a catch block, the start of a line, and a branch. */
    private void emitPendingProbes(CodeBuilder code, Instruction instruction) {
        if (beginsCatchBlock && instruction instanceof StoreInstruction) { // The exception is on top of the stack.
            code.dup().invokestatic(PROBES, "caught", TAKES_EXCEPTION);
        }
        if (beginsLine) {
            emitProbe(code, "executes");
        }
        if (isConditionalJump(instruction) && !loopHeads.contains(line)) {
            emitProbe(code, "branches");
        }
        beginsCatchBlock = false;
        beginsLine = false;
    }

    private void emitProbe(CodeBuilder code, String method) {
        code.loadConstant(file).loadConstant(line).invokestatic(PROBES, method, TAKES_FILE_AND_LINE);
    }

    private static boolean isConditionalJump(Instruction instruction) {
        return switch (instruction) {
            case BranchInstruction jump -> jump.opcode() != Opcode.GOTO && jump.opcode() != Opcode.GOTO_W;
            case TableSwitchInstruction _, LookupSwitchInstruction _ -> true;
            default -> false;
        };
    }

    /** Whether an instruction assigns a field or an array element, or calls a method that might. */
    private static boolean mayChangeState(Instruction instruction) {
        return switch (instruction) {
            case InvokeInstruction call -> !call.owner().matches(ConstantDescs.CD_Object) && !isHook(call);
            case FieldInstruction field -> field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
            case ArrayStoreInstruction _ -> true;
            default -> false;
        };
    }

    /** Whether a call goes to the bench, and so was inserted by an earlier pass of rewriting. */
    private static boolean isHook(InvokeInstruction call) {
        return call.owner().asInternalName().startsWith("bench/node/");
    }
}
