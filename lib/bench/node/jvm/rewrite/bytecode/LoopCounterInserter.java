package bench.node.jvm.rewrite.bytecode;

import module java.base;
import bench.node.jvm.rewrite.LoopCounter;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;

/**
 * Instruments a method so that it counts its loop iterations, which lets the simulator stop an endless loop.
 *
 * <p>The method gets a new local variable, and {@code counter = LoopCounter.count(counter, line)} is inserted before
 * each backward jump. So an iteration touches no shared memory.
 */
final class LoopCounterInserter implements CodeTransform {

    private static final MethodTypeDesc COUNT_TYPE = MethodTypeDesc.ofDescriptor("(II)I");

    private final CodeAttribute original;
    private final BackwardJumps jumps = new BackwardJumps();

    /** The slot of the new local variable. */
    private int counterSlot;

    LoopCounterInserter(CodeAttribute original) {
        this.original = original;
    }

    @Override
    public void atStart(CodeBuilder code) {
        counterSlot = code.allocateLocal(TypeKind.INT);

        // A thread that waits to enter a synchronized method is at its first instruction, so that needs a line number.
        if (original.parent().orElseThrow().flags().has(AccessFlag.SYNCHRONIZED)) {
            Optional<CodeElement> firstLine = original.elementStream().filter(LineNumber.class::isInstance).findFirst();
            firstLine.ifPresent(code);
        }
        code.iconst_0().istore(counterSlot);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        jumps.visit(element);
        if (element instanceof BranchInstruction jump && jumps.isBackward(jump)) {
            code.iload(counterSlot);
            code.loadConstant(jumps.targetLine(jump));
            code.invokestatic(Bytecode.describe(LoopCounter.class), "count", COUNT_TYPE);
            code.istore(counterSlot);
        }

        if (element instanceof StackMapTableAttribute table) {
            code.with(StackMapTableAttribute.of(table.entries().stream().map(this::withCounter).toList()));
        } else {
            code.with(element);
        }
    }

    /** Returns a stack map frame that also lists the counter. Unused slots before the counter are padded with TOP. */
    private StackMapFrameInfo withCounter(StackMapFrameInfo frame) {
        List<VerificationTypeInfo> locals = new ArrayList<>(frame.locals());
        int longs = Collections.frequency(locals, SimpleVerificationTypeInfo.LONG);
        int doubles = Collections.frequency(locals, SimpleVerificationTypeInfo.DOUBLE);
        int usedSlots = locals.size() + longs + doubles; // A long or a double is one entry, but takes two slots.

        locals.addAll(Collections.nCopies(counterSlot - usedSlots, SimpleVerificationTypeInfo.TOP));
        locals.add(SimpleVerificationTypeInfo.INTEGER);
        return StackMapFrameInfo.of(frame.target(), locals, frame.stack());
    }
}
