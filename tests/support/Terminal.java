import module java.base;

/** A real terminal with a shell: tmux types the keys and holds the screen. */
final class Terminal implements AutoCloseable {

    private final Shell shell;

    private Terminal(Path folder) {
        this.shell = Shell.in(folder).with("TMUX_TMPDIR", folder); // a server of its own
    }

    /** Opens a terminal with a shell that works in this folder. */
    static Terminal open(Path folder) {
        return open(folder, 150, 200);
    }

    static Terminal open(Path folder, int columns, int rows) {
        Shell.assumeThereIs("tmux");
        Terminal terminal = new Terminal(folder);
        terminal.tmux("-f", "/dev/null", "new-session", "-d", "-x", columns, "-y", rows, "exec sh");
        return terminal;
    }

    /** Presses keys, given by tmux's names: {@code q}, {@code Enter}, {@code C-c}. */
    void press(String key) {
        tmux("send-keys", key);
    }

    void resize(int columns, int rows) {
        tmux("resize-window", "-x", columns, "-y", rows);
    }

    /** Whether a program has the alternate screen, or has hidden the cursor. */
    boolean isTaken() {
        return !tmux("display-message", "-p", "#{alternate_on} #{cursor_flag}").strip().equals("0 1");
    }

    /** Types a line and Enter. */
    void type(String line) {
        tmux("send-keys", "-l", line);
        press("Enter");
    }

    /** Waits until the screen shows this text, and returns the screen. */
    String await(String text) {
        return await(Pattern.compile(text, Pattern.LITERAL));
    }

    /** Waits until the screen has a match of this pattern, and returns the screen. */
    String await(Pattern pattern) {
        AtomicReference<String> screen = new AtomicReference<>();
        Await.until(() -> "the screen shows '" + pattern + "'. It shows:\n" + screen.get(), () -> {
            screen.set(screen());
            return pattern.matcher(screen.get()).find();
        });
        return screen.get();
    }

    /** Waits until the programs that run in it have ended, so that the shell gets what is typed next. */
    void awaitShell() {
        List<ProcessHandle> programs = programs();
        Await.until("the programs have ended", () -> programs.stream().noneMatch(ProcessHandle::isAlive));
    }

    String screen() {
        return tmux("capture-pane", "-p", "-J").replaceAll("\\s+\n", "\n");
    }

    /** The screen with the codes that colour it. */
    String colours() {
        return tmux("capture-pane", "-p", "-e");
    }

    private String tmux(Object... words) {
        Object[] command = new Object[words.length + 1];
        command[0] = "tmux";
        System.arraycopy(words, 0, command, 1, words.length);
        Shell.Result result = shell.run("", command);
        if (result.status() != 0) {
            throw new AssertionError("tmux: " + result.err());
        }
        return result.out();
    }

    /** Sends a signal, such as TSTP, to the JVMs that run in it. */
    void signal(String name) {
        String ids = programs().stream().filter(program -> program.info().command().orElse("").endsWith("/java"))
                .map(program -> " " + program.pid()).collect(Collectors.joining());
        shell.run("", "sh", "-c", "kill -s " + name + ids);
    }

    private List<ProcessHandle> programs() {
        long shellId = Long.parseLong(tmux("display-message", "-p", "#{pane_pid}").strip());
        return ProcessHandle.of(shellId).stream().flatMap(ProcessHandle::descendants).toList();
    }

    /** Ends what runs in it, and waits for that: programs may still write into the test's folder, which goes next. */
    @Override
    public void close() {
        List<ProcessHandle> programs = programs();
        tmux("kill-server");
        programs.forEach(program -> program.onExit().join());
    }
}
