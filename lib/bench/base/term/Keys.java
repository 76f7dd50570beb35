package bench.base.term;

import module java.base;
import bench.base.os.Platform;
import bench.base.os.ShutdownHook;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.AbstractWindowsTerminal;
import org.jline.utils.NonBlockingReader;
import org.jline.utils.Signals;

/**
 * Keys as they are pressed, without Enter and without an echo. JLine sets the terminal up for that, and restores it
 * however the process ends. Where the input is no terminal, its bytes are the keys.
 */
public final class Keys implements AutoCloseable {

    // The keys that have no character get one of Unicode's private ones.
    public static final char UP = 0xE000;
    public static final char DOWN = 0xE001;
    public static final char PAGE_UP = 0xE002;
    public static final char PAGE_DOWN = 0xE003;
    public static final char HOME = 0xE004;
    public static final char END = 0xE005;
    public static final char ESCAPE = 27;

    private static final char UNKNOWN = 0xE006;
    private static final char CTRL_Z = 26;

    /** No terminal sends this byte in UTF-8. */
    private static final int NO_CHARACTER = 0xFF;

    /** The rest of an escape sequence follows at once, whereas the key Esc comes alone. */
    private static final long SEQUENCE_MILLIS = 100;

    private static final Map<String, Character> SEQUENCES =
            Map.of("A", UP, "B", DOWN, "5~", PAGE_UP, "6~", PAGE_DOWN, "H", HOME, "1~", HOME, "F", END, "4~", END);

    private final InputStream in;

    /** Null if the input is no terminal. */
    private final Terminal terminal;

    /** Null without a terminal, and on Windows. */
    private JobControl jobControl;

    public Keys(InputStream in) {
        this.in = in;
        this.terminal = openTerminal();
        if (terminal != null) {
            Attributes original = terminal.getAttributes();
            Attributes raw = new Attributes(original);
            raw.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.ECHO), false);
            raw.setControlChar(ControlChar.VMIN, 1);
            raw.setControlChar(ControlChar.VTIME, 0);
            raw.setControlChar(ControlChar.VSUSP, NO_CHARACTER); // Ctrl-Z becomes a key; see JobControl.suspendJob
            terminal.setAttributes(raw);
            if (terminal instanceof AbstractWindowsTerminal) { // it reads Ctrl-C as a key, so the JVM gets no signal
                terminal.handle(Terminal.Signal.INT, _ -> ShutdownHook.exitAsAfterCtrlC());
            } else if (!Platform.IS_WINDOWS) {
                jobControl = new JobControl(() -> terminal.setAttributes(original), () -> terminal.setAttributes(raw));
            }
        }
    }

    /** Signals stay with the JVM, whose shutdown hooks stop the nodes. */
    private static Terminal openTerminal() {
        try {
            return TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .jni(false)
                    .type("xterm")
                    .nativeSignals(false)
                    .systemOutput(TerminalBuilder.SystemOutput.ForcedSysOut)
                    .graphemeCluster(false)
                    .build();
        } catch (IOException | IllegalStateException e) {
            return null;
        }
    }

    public boolean areOfTerminal() {
        return terminal != null;
    }

    /** Empty if the terminal does not know it. */
    Optional<Tty.Size> windowSize() {
        return Optional.of(terminal.getSize())
                .map(size -> new Tty.Size(size.getRows(), size.getColumns()))
                .filter(size -> size.rows() > 0 && size.columns() > 0);
    }

    void onResize(Runnable listener) {
        if (Platform.IS_WINDOWS) {
            terminal.handle(Terminal.Signal.WINCH, _ -> listener.run());
        } else {
            Signals.register("WINCH", listener); // this terminal takes no signals by itself
        }
    }

    /** @param wrapper gets what stops the process, and returns when it goes on */
    void aroundSuspension(Consumer<Runnable> wrapper) {
        if (jobControl != null) {
            jobControl.aroundSuspension(wrapper);
        }
    }

    /** Tells the listener each key up to the last one, on a thread of its own. Later keys are left to the shell. */
    public void listen(char last, Consumer<Character> listener) {
        Thread.ofPlatform()
                .daemon()
                .name("keys")
                .start(() -> {
                    for (int key = read(); key >= 0; key = key == last ? -1 : read()) {
                        listener.accept((char) key);
                    }
                });
    }

    /** Waits for a key. Returns -1 if the input has ended, or the terminal is gone. */
    int read() {
        try {
            return terminal == null ? in.read() : readFromTerminal();
        } catch (IOException | IOError | IllegalStateException e) {
            return -1;
        }
    }

    private int readFromTerminal() throws IOException {
        int key = awaitCharacter();
        while (key == CTRL_Z && jobControl != null) {
            jobControl.suspendJob();
            key = awaitCharacter();
        }
        if (key != ESCAPE || "[O".indexOf(terminal.reader().peek(SEQUENCE_MILLIS)) < 0) {
            return key;
        }
        terminal.reader().read();
        StringBuilder sequence = new StringBuilder();
        do {
            key = terminal.reader().read(SEQUENCE_MILLIS);
            sequence.append((char) key);
        } while (key >= ' ' && key < '@'); // parameters, up to the final letter
        return SEQUENCES.getOrDefault(sequence.toString(), UNKNOWN);
    }

    /** A read without a timeout would hold a lock that JLine needs to restore the terminal after Ctrl-C. */
    private int awaitCharacter() throws IOException {
        int next;
        do {
            next = terminal.reader().read(SEQUENCE_MILLIS);
        } while (next == NonBlockingReader.READ_EXPIRED);
        return next;
    }

    @Override
    public void close() {
        if (jobControl != null) {
            jobControl.close();
        }
        try {
            if (terminal != null) {
                terminal.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
