package bench.node.jvm.rewrite;

import module java.base;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;

/**
 * Makes a method count its backward jumps. The count is a new local variable, so an iteration touches no shared memory.
 * The {@link Machine} is told in batches.
 */
public final class LoopCounter implements CodeTransform {

    /** A power of two. Large enough to hide the cost of a report, and small enough to stop a slow loop soon. */
    private static final int BATCH = 256;

    private final CodeAttribute original;
    private int slot;

    /** The line of each label that has been passed. */
    private final Map<Label, Integer> lines = new HashMap<>();

    private final List<Label> labelsOfNextInstruction = new ArrayList<>();
    private int line;

    LoopCounter(CodeAttribute original) {
        this.original = original;
    }

    /** Called by rewritten code before a backward jump. Returns the new count. */
    public static int count(int count, int line) {
        if ((count & (BATCH - 1)) == BATCH - 1) {
            Machine.current().countIterations(BATCH, line);
        }
        return count + 1;
    }

    @Override
    public void atStart(CodeBuilder code) {
        slot = code.allocateLocal(TypeKind.INT);
        if (original.parent().orElseThrow().flags().has(AccessFlag.SYNCHRONIZED)) { // a thread may wait right here
            original.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code);
        }
        code.iconst_0().istore(slot);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof LabelTarget target) {
            labelsOfNextInstruction.add(target.label());
        } else if (element instanceof LineNumber number) {
            line = number.line();
        } else if (element instanceof Instruction) {
            labelsOfNextInstruction.forEach(label -> lines.put(label, line));
            labelsOfNextInstruction.clear();
        }
        if (element instanceof BranchInstruction jump && lines.containsKey(jump.target())) {
            code.iload(slot)
                    .loadConstant(lines.get(jump.target()))
                    .invokestatic(Redirects.describe(LoopCounter.class), "count", MethodTypeDesc.ofDescriptor("(II)I"))
                    .istore(slot);
        }
        code.with(
                element instanceof StackMapTableAttribute table
                        ? StackMapTableAttribute.of(table.entries().stream().map(this::withCount).toList())
                        : element);
    }

    private StackMapFrameInfo withCount(StackMapFrameInfo frame) {
        List<VerificationTypeInfo> locals = new ArrayList<>(frame.locals());
        int usedSlots =
                locals.size()
                        + Collections.frequency(locals, SimpleVerificationTypeInfo.LONG)
                        + Collections.frequency(locals, SimpleVerificationTypeInfo.DOUBLE);
        locals.addAll(Collections.nCopies(slot - usedSlots, SimpleVerificationTypeInfo.TOP));
        locals.add(SimpleVerificationTypeInfo.INTEGER);
        return StackMapFrameInfo.of(frame.target(), locals, frame.stack());
    }
}
