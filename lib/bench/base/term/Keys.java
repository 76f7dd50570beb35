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
 * Reads single keys as they are pressed, without waiting for Enter and without an echo. JLine puts the terminal into
 * raw mode for that, and restores it however the process ends. If the input is not a terminal, each of its bytes counts
 * as a key.
 */
public final class Keys implements AutoCloseable {

    // Keys that have no character are represented by code points from Unicode's private use area.
    public static final char UP = 0xE000;
    public static final char DOWN = 0xE001;
    public static final char PAGE_UP = 0xE002;
    public static final char PAGE_DOWN = 0xE003;
    public static final char HOME = 0xE004;
    public static final char END = 0xE005;
    private static final char UNKNOWN = 0xE006;

    public static final char ESCAPE = 27;
    private static final char CTRL_Z = 26;

    /** A byte that never occurs in UTF-8. Assigning it to a control function of the terminal disables that function. */
    private static final int NO_CHARACTER = 0xFF;

    /** The timeout of a read. The rest of an escape sequence arrives within this time, whereas Esc comes alone. */
    private static final long READ_TIMEOUT_MILLIS = 100;

    /** The key for each escape sequence, without its prefix {@code ESC [} or {@code ESC O}. */
    private static final Map<String, Character> KEYS_BY_SEQUENCE =
            Map.ofEntries(
                    Map.entry("A", UP),
                    Map.entry("B", DOWN),
                    Map.entry("5~", PAGE_UP),
                    Map.entry("6~", PAGE_DOWN),
                    Map.entry("H", HOME),
                    Map.entry("1~", HOME),
                    Map.entry("F", END),
                    Map.entry("4~", END));

    private final InputStream in;

    /** Null if the input is not a terminal. */
    private final Terminal terminal;

    /** Null without a terminal, and on Windows. */
    private JobControl jobControl;

    /** @param in the source of keys if this process has no terminal */
    public Keys(InputStream in) {
        this.in = in;
        this.terminal = openTerminal();
        if (terminal == null) {
            return;
        }

        Attributes original = terminal.getAttributes();
        Attributes raw = rawMode(original);
        terminal.setAttributes(raw);
        if (terminal instanceof AbstractWindowsTerminal) {
            // JLine reads Ctrl-C as a key there, so the JVM gets no signal.
            terminal.handle(Terminal.Signal.INT, _ -> ShutdownHook.exitAsAfterCtrlC());
        } else if (!Platform.IS_WINDOWS) {
            jobControl = new JobControl(() -> terminal.setAttributes(original), () -> terminal.setAttributes(raw));
        }
    }

    /** Returns this process's terminal, or null if it has none. */
    private static Terminal openTerminal() {
        try {
            return TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .jni(false)
                    .type("xterm")
                    .nativeSignals(false) // signals stay with the JVM, whose shutdown hooks stop the nodes
                    .systemOutput(TerminalBuilder.SystemOutput.ForcedSysOut)
                    .graphemeCluster(false)
                    .build();
        } catch (IOException | IllegalStateException e) {
            return null;
        }
    }

    /** Returns the settings in which a read returns each byte at once, without an echo; see termios(3). */
    private static Attributes rawMode(Attributes original) {
        Attributes raw = new Attributes(original);
        raw.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.ECHO), false);
        raw.setControlChar(ControlChar.VMIN, 1);
        raw.setControlChar(ControlChar.VTIME, 0);
        // Ctrl-Z becomes an ordinary key, so that JobControl can restore the terminal before the job stops.
        raw.setControlChar(ControlChar.VSUSP, NO_CHARACTER);
        return raw;
    }

    /** Whether the keys come from a terminal, and not from a pipe or a file. */
    public boolean isTerminal() {
        return terminal != null;
    }

    /** Calls the listener whenever the window is resized. */
    void onResize(Runnable listener) {
        if (Platform.IS_WINDOWS) {
            terminal.handle(Terminal.Signal.WINCH, _ -> listener.run());
        } else {
            Signals.register("WINCH", listener); // the terminal was opened without signal handlers
        }
    }

    /**
     * Lets the caller act before and after the process is suspended, as by Ctrl-Z.
     *
     * @param wrapper must run the action that it receives. The action stops the process, and returns when it continues
     */
    void aroundSuspension(Consumer<Runnable> wrapper) {
        if (jobControl != null) {
            jobControl.aroundSuspension(wrapper);
        }
    }

    /**
     * Starts a thread that passes each key to the listener, up to and including {@code lastKey}. Later keys stay
     * unread, so that the shell gets them.
     */
    public void listen(char lastKey, Consumer<Character> listener) {
        Thread.ofPlatform().daemon().name("keys").start(() -> forwardKeys(lastKey, listener));
    }

    private void forwardKeys(char lastKey, Consumer<Character> listener) {
        for (int key = read(); key >= 0; key = read()) {
            listener.accept((char) key);
            if (key == lastKey) {
                return;
            }
        }
    }

    /** Waits for a key, and returns it. Returns -1 if the input has ended, or the terminal is gone. */
    int read() {
        try {
            return terminal == null ? in.read() : readFromTerminal();
        } catch (IOException | IOError | IllegalStateException e) {
            return -1;
        }
    }

    private int readFromTerminal() throws IOException {
        int character = awaitCharacter();
        while (character == CTRL_Z && jobControl != null) {
            jobControl.suspendJob();
            character = awaitCharacter();
        }
        if (character != ESCAPE) {
            return character;
        }

        int next = terminal.reader().peek(READ_TIMEOUT_MILLIS);
        boolean beginsSequence = next == '[' || next == 'O';
        return beginsSequence ? readEscapeSequence() : ESCAPE;
    }

    /** Reads an escape sequence after its ESC, such as {@code [5~}, and returns the key that it stands for. */
    private char readEscapeSequence() throws IOException {
        terminal.reader().read(); // skips the [ or O
        StringBuilder sequence = new StringBuilder();
        int character;
        do {
            character = terminal.reader().read(READ_TIMEOUT_MILLIS);
            sequence.append((char) character);
        } while (isSequenceParameter(character));
        return KEYS_BY_SEQUENCE.getOrDefault(sequence.toString(), UNKNOWN);
    }

    /** Whether an escape sequence continues after this character, as it does after a digit or a semicolon. */
    private static boolean isSequenceParameter(int character) {
        return character >= ' ' && character < '@';
    }

    /**
     * Waits for a character, however long that takes. It repeats short reads, because a read without a timeout would
     * hold a lock that JLine needs to restore the terminal after Ctrl-C.
     */
    private int awaitCharacter() throws IOException {
        int character;
        do {
            character = terminal.reader().read(READ_TIMEOUT_MILLIS);
        } while (character == NonBlockingReader.READ_EXPIRED);
        return character;
    }

    /** Restores the terminal. */
    @Override
    public void close() {
        if (jobControl != null) {
            jobControl.close();
        }
        if (terminal == null) {
            return;
        }
        try {
            terminal.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
