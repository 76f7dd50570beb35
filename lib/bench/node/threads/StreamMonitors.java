package bench.node.threads;

import module java.base;
import bench.node.jvm.rewrite.Operands;
import bench.rules.Rule;

/**
 * Simulates the monitors that streams and a StringBuffer take themselves. These classes cannot be copied, because the
 * JDK passes them around. So a call first waits for the simulated monitor, and turns its arguments into text. The JDK
 * then holds the real monitor only while no code of the program runs.
 */
public final class StreamMonitors {
    private static final ClassDesc SELF = ThreadRedirector.describe(StreamMonitors.class);
    private static final ClassDesc OBJECT = ConstantDescs.CD_Object;
    private static final ClassDesc STRING = ConstantDescs.CD_String;
    private static final MethodTypeDesc OF_OBJECT = MethodTypeDesc.of(ConstantDescs.CD_void, OBJECT);

    /** Stands for the lock of a PrintWriter, which is not the writer itself. */
    static final class PrintWriterLock {}

    private StreamMonitors() {}

    /** The instructions that come before such a call. */
    static Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        if (name.equals("printStackTrace")) {
            return guardStackTrace(type.parameterList());
        } else if (!RedirectTable.TAKES_MONITOR.has(JdkCopy.originalName(owner) + "#" + name)) {
            return Optional.empty();
        }
        MethodTypeDesc all = type.insertParameterTypes(0, OBJECT);
        int last = type.parameterCount();
        return Optional.of(code -> {
            Operands operands = Operands.take(code, all.parameterList());
            if (name.equals("printf") || name.equals("format")) {
                operands.loadAll();
                code.invokestatic(SELF, "formatted", all.changeReturnType(STRING));
                operands.store(last - 1);
            } else if (last > 0 && all.parameterType(last).equals(OBJECT)) {
                operands.load(0);
                operands.load(last).invokestatic(SELF, "text", MethodTypeDesc.of(OBJECT, OBJECT, OBJECT));
                operands.store(last);
            }
            operands.load(0).invokestatic(SELF, "await", OF_OBJECT);
            operands.loadAll();
        });
    }

    private static Optional<Consumer<CodeBuilder>> guardStackTrace(List<ClassDesc> parameters) {
        if (parameters.isEmpty()) {
            return Optional.of(code -> code.invokestatic(SELF, "awaitStderr", ConstantDescs.MTD_void));
        }
        return parameters.getLast().isPrimitive()
                ? Optional.empty()
                : Optional.of(code -> code.dup().invokestatic(SELF, "await", OF_OBJECT));
    }

    /** For code of the JDK that prints on the stderr of the bench, from where the text gets into the node's log. */
    public static void awaitStderr() {
        if (node() instanceof ThreadedNode node) {
            await(node.streams.err);
        }
    }

    /** Returns when no other thread has the monitor that a call of this object takes. */
    public static void await(Object stream) {
        if (node() instanceof ThreadedNode node) {
            if (stream instanceof PrintWriter) {
                node.monitors.awaitFree(node.process.writerLocks.get(stream));
            } else if (stream instanceof PrintStream
                    || stream instanceof BufferedOutputStream
                    || stream instanceof ByteArrayOutputStream
                    || stream instanceof StringBuffer) {
                node.monitors.awaitFree(stream);
            }
        }
    }

    /** A StringBuffer calls {@code toString} with its monitor, and {@code print} does so before it takes that. */
    public static Object text(Object stream, Object value) {
        if (node() != null && stream instanceof StringBuffer) {
            return holding(stream, () -> String.valueOf(value));
        }
        return isSimulatedPrinter(stream) ? String.valueOf(value) : value;
    }

    public static String formatted(Object stream, String format, Object[] args) {
        return formatted(stream, Locale.getDefault(Locale.Category.FORMAT), format, args);
    }

    /** Returns a format that gives the same text without looking at the arguments. */
    public static String formatted(Object stream, Locale locale, String format, Object[] args) {
        if (!isSimulatedPrinter(stream)) {
            return format;
        }
        Object monitor =
                stream instanceof PrintWriter writer
                        ? node().process.writerLocks.computeIfAbsent(writer, _ -> new PrintWriterLock())
                        : stream;
        return holding(monitor, () -> String.format(locale, format, args)).replace("%", "%%");
    }

    /** A subclass may do anything else with its arguments. */
    private static boolean isSimulatedPrinter(Object stream) {
        return node() != null
                && stream != null
                && (stream.getClass() == PrintStream.class || stream.getClass() == PrintWriter.class);
    }

    private static String holding(Object monitor, Supplier<String> text) {
        Hooks.enter(monitor);
        try {
            return text.get();
        } finally {
            Hooks.leave(monitor);
        }
    }

    /** Null where these monitors are not simulated. */
    private static ThreadedNode node() {
        ThreadedNode node = ThreadedNode.active();
        return node != null && node.follows(Rule.SIMULATE_JDK_MONITORS) ? node : null;
    }
}
