import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell commands recognize processes on systems whose {@code ps} is another one. */
@Tag("real")
class LocksTest {

    /** A Mac's, which writes dates as its user does. */
    private static final String MAC_PS = "echo \"$LC_ALL $TZ 1 Jan 2030\"";

    @TempDir private Path folder;

    private Shell with(String ps) throws IOException {
        Shell.program(folder.resolve("bin/ps"), ps);
        return Shell.in(folder).with("PATH", folder.resolve("bin") + ":" + Shell.path());
    }

    /** As if there were no /proc, which only Linux has. */
    private Path commonWithoutProc() throws IOException {
        String common = Files.readString(BareMachine.BIN.resolve("common.sh"));
        return Files.writeString(folder.resolve("common.sh"), common.replace("/proc/", "/nowhere/"));
    }

    @Test
    void aHolderLooksTheSameToEveryLanguageAndTimeZone() throws IOException {
        String command = ". " + commonWithoutProc() + "; started 1";
        Shell shell = with(MAC_PS);
        String german =
                shell.with("LC_ALL", "de_DE.UTF-8").with("TZ", "Europe/Berlin").run("", "sh", "-c", command).out();
        assertEquals(german, shell.with("LC_ALL", "C.UTF-8").with("TZ", "UTC").run("", "sh", "-c", command).out());
        assertTrue(german.contains("2030"), german);
    }
}
