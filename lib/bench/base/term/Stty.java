package bench.base.term;

import module java.base;

/** Reads and changes the settings of the terminal that is this process's stdin. */
final class Stty implements Tty {

    private static final String SINGLE_KEYS = "-icanon -echo min 1 time 0";
    private static final long SECOND_NANOS = 1_000_000_000;

    private Optional<Size> size;
    private long askedNanos;

    @Override
    public boolean prepareOutput() {
        return true;
    }

    /** A shell puts its own modes back when Ctrl-Z stops a job. Some versions of stty cannot read what -g prints. */
    @Override
    public Runnable takeKeys() {
        String modes = run("-g");
        if (modes.isEmpty()) {
            return () -> { };
        }
        run(SINGLE_KEYS);
        onContinue(() -> run(SINGLE_KEYS));
        return () -> {
            onContinue(() -> { });
            run(modes + " || stty icanon echo");
        };
    }

    /** Uses reflection, because the compiler's warning about this class cannot be suppressed. */
    private static void onContinue(Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup().unreflect(Runnable.class.getMethod("run")).bindTo(action);
            signal.getMethod("handle", signal, handler).invoke(null,
                    signal.getConstructor(String.class).newInstance("CONT"),
                    MethodHandleProxies.asInterfaceInstance(handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException e) {
            // This Java has no signals, so after Ctrl-Z keys need Enter.
        }
    }

    /** The terminal's size. It is asked for again after a second, because the window may have been resized. */
    @Override
    public synchronized Optional<Size> size() {
        if (size == null || System.nanoTime() - askedNanos > SECOND_NANOS) {
            size = Optional.of(run("size </dev/tty")) // stdin may be a pipe
                    .filter(answer -> answer.matches("\\d{1,6} [1-9]\\d{0,5}")).map(answer -> answer.split(" "))
                    .map(numbers -> new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
            askedNanos = System.nanoTime();
        }
        return size;
    }

    /** What {@code stty} prints; empty if stdin is no terminal, or there is no {@code stty}. */
    private static String run(String arguments) {
        try {
            return new ProcessBuilder("sh", "-c", "stty " + arguments)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start().inputReader().readAllAsString().strip();
        } catch (IOException e) {
            return "";
        }
    }
}
