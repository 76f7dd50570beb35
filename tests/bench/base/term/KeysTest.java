import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.base.term.Keys;
import bench.run.Simulator;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.AbstractWindowsTerminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys on JLine's terminal for Windows, which runs on any system if its console is a mock. */
@Tag("real")
class KeysTest {

    @Tag("slow")
    @Test
    void ctrlCEndsTheBenchAsASignalDoes(@TempDir Path folder) {
        Shell.Result result = Shell.in(folder).run("", Shell.java(MockConsole.class.getName()).toArray());
        assertEquals(130, result.status(), result::toString);
        assertEquals("interrupted", result.out().strip());
    }

    static final class MockConsole extends AbstractWindowsTerminal<Void> {

        MockConsole() throws IOException {
            super(
                    null,
                    null,
                    Writer.nullWriter(),
                    "test",
                    "xterm",
                    StandardCharsets.UTF_8,
                    false,
                    SignalHandler.SIG_DFL,
                    null,
                    0,
                    null,
                    0);
        }

        @SuppressWarnings("deprecation") // JLine has no other way to replace the system's terminal
        public static void main(String... args) throws IOException {
            MockConsole console = new MockConsole();
            TerminalBuilder.setTerminalOverride(console);
            Simulator.guardExit(() -> IO.println("a node has ended the bench"));
            ShutdownHook.onSignal(() -> IO.println("interrupted"));
            try (Keys _ = new Keys(System.in)) {
                console.processInputChar('\3');
            }
        }

        @Override
        protected int getConsoleMode(Void console) {
            return 0;
        }

        @Override
        protected void setConsoleMode(Void console, int mode) {}

        @Override
        protected boolean processConsoleInput() {
            return false;
        }

        @Override
        public Size getSize() {
            return null;
        }

        @Override
        public int getDefaultForegroundColor() {
            return 0;
        }

        @Override
        public int getDefaultBackgroundColor() {
            return 0;
        }
    }
}
