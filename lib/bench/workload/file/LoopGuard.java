package bench.workload.file;

import module java.base;
import bench.base.os.ComputeTimer;

/**
 * Stops the code of a workload that computes for too long. Java cannot stop a thread, so the workload's classes are
 * rewritten to call {@link #tick} in each round of a loop, and in each lambda, which an endless stream may call.
 */
public final class LoopGuard {

    /** Reading the clock takes longer than a round of a simple loop. */
    private static final int TICKS_PER_CHECK = 64;

    private static final ScopedValue<LoopGuard> CURRENT = ScopedValue.newInstance();

    private final Duration timeout;
    private int ticks;

    /** Null until the first check, which most calls of a workload never reach. */
    private ComputeTimer timer;

    /** Ends the workload's code. It is no exception, so that the workload's own {@code catch} lets it pass. */
    static final class TimeoutError extends Error {

        private TimeoutError(Duration timeout) {
            super("it has computed for %d s. Is there an endless loop?".formatted(timeout.toSeconds()));
        }
    }

    private LoopGuard(Duration timeout) {
        this.timeout = timeout;
    }

    /** Runs code that reaches the workload's methods, which throw a {@link TimeoutError} after this time. */
    static <T> T call(Duration timeout, Callable<T> code) throws Exception {
        return ScopedValue.where(CURRENT, new LoopGuard(timeout)).call(code::call);
    }

    /** Gives the workload's code its whole time again, after it has waited for a call. */
    static void restart() {
        CURRENT.get().timer = null;
    }

    /** Only the rewritten classes call this. */
    public static void tick() {
        if (CURRENT.isBound()) {
            CURRENT.get().count();
        }
    }

    private void count() {
        ticks++;
        if (ticks % TICKS_PER_CHECK != 0) {
            return;
        }
        if (timer == null) {
            timer = new ComputeTimer();
        } else if (timer.elapsed().compareTo(timeout) > 0) {
            throw new TimeoutError(timeout);
        }
    }

    // ---- rewriting ----

    /** Returns a class file with the calls of {@link #tick}. */
    static byte[] insertInto(ClassModel model, ClassLoader loader) {
        ClassHierarchyResolver hierarchy =
                ClassHierarchyResolver.defaultResolver().orElse(ClassHierarchyResolver.ofResourceParsing(loader));
        ClassTransform transform =
                (builder, element) -> {
                    if (element instanceof MethodModel method) {
                        boolean isLambda = method.methodName().stringValue().startsWith("lambda$");
                        builder.transformMethod(method, MethodTransform.transformingCode(new TickInserter(isLambda)));
                    } else {
                        builder.with(element);
                    }
                };
        return ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy)).transformClass(model, transform);
    }

    /** Inserts a tick before each backward jump of one method. The tick gets the line at which its loop begins. */
    private static final class TickInserter implements CodeTransform {

        /** The line of each label so far. */
        private final Map<Label, Integer> linesByLabel = new HashMap<>();

        /** The labels of the next instruction, whose line may still follow. */
        private final List<Label> newLabels = new ArrayList<>();

        private int line;
        private boolean needsTickAtStart;

        TickInserter(boolean isLambda) {
            this.needsTickAtStart = isLambda;
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            switch (element) {
                case LabelTarget target -> newLabels.add(target.label());
                case LineNumber number -> line = number.line();
                case Instruction instruction -> tickBefore(instruction, code);
                default -> {}
            }
            code.with(element);
        }

        private void tickBefore(Instruction instruction, CodeBuilder code) {
            newLabels.forEach(label -> linesByLabel.put(label, line));
            newLabels.clear();
            if (instruction instanceof BranchInstruction jump && linesByLabel.containsKey(jump.target())) {
                insertTick(code.lineNumber(linesByLabel.get(jump.target())));
            } else if (needsTickAtStart) {
                insertTick(code);
            }
            needsTickAtStart = false;
        }

        private static void insertTick(CodeBuilder code) {
            code.invokestatic(ClassDesc.of(LoopGuard.class.getName()), "tick", ConstantDescs.MTD_void);
        }
    }
}
