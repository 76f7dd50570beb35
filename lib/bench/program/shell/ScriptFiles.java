package bench.program.shell;

import module java.base;
import bench.base.io.LenientText;
import bench.program.shell.ScriptCursor.Line;
import bench.program.shell.ShellState.Jump;
import bench.program.shell.ShellSyntax.Command;
import bench.program.shell.ShellSyntax.Word;

/**
 * Finds and reads the script files that a start script runs or sources, and hands their commands to the
 * {@link ShellInterpreter}, which <em>follows</em> them: it checks them and applies their effects without running them.
 */
final class ScriptFiles {

    /** Matches a first line that is text, and not a shebang line. */
    private static final Pattern NO_SHEBANG = Pattern.compile("(?!#!)[^\\x00]*");

    /** An optional {@code /usr/bin/env} or {@code /usr/bin/env -S} in front of the shell. */
    private static final String OPTIONAL_ENV = "(\\S*/env +(-S +)?)?";

    /** One of sh, bash, dash, ksh and zsh, with or without its folder. */
    private static final String SHELL = "(\\S*/)?(ba|da|k|z)?sh";

    /** Options such as {@code -euo pipefail}. They exclude {@code -l}, because a login shell reads more files. */
    private static final String HARMLESS_OPTIONS = "( +(-[efouvx]*|pipefail))*";

    /** Matches {@code #!/bin/sh -eu}, {@code #!/usr/bin/env bash} and the like. */
    private static final Pattern SHELL_SHEBANG =
            Pattern.compile("#! *" + OPTIONAL_ENV + SHELL + HARMLESS_OPTIONS + " *");

    /** Matches the command {@code bash}, or a shebang line that names it. */
    private static final Pattern BASH = Pattern.compile("bash|#!.*\\bbash\\b.*");

    private final ScriptCursor cursor;
    private final ShellState state;
    private final ShellPaths paths;
    private final ShellVariables variables;

    /** Follows one parsed command. It calls this class again if the command runs another script. */
    private final Consumer<Command> interpreter;

    ScriptFiles(ScriptCursor cursor, ShellState state, ShellVariables variables, Consumer<Command> interpreter) {
        this.cursor = cursor;
        this.state = state;
        this.paths = new ShellPaths(state);
        this.variables = variables;
        this.interpreter = interpreter;
    }

    /**
     * Follows a script that runs in a new shell process.
     *
     * @param shell the shell that the caller names, as in {@code bash start.sh}; empty if the shebang line decides
     */
    void call(String name, Optional<String> shell) {
        state.inChildShell(() -> {
            state.set("0", Values.of(name));
            followFilesNamed(name, firstLine -> startShell(shell, firstLine));
        });
    }

    /** Checks that a shell is what runs a script, and follows what that shell reads before the script. */
    private void startShell(Optional<String> shell, String firstLine) {
        if (shell.isEmpty()) {
            boolean isShellScript =
                    NO_SHEBANG.matcher(firstLine).matches() || SHELL_SHEBANG.matcher(firstLine).matches();
            cursor.require(isShellScript, "runs something other than a plain shell script");
        }
        boolean isBash = BASH.matcher(shell.orElse(firstLine)).matches();
        Values bashEnv = state.get("BASH_ENV");
        if (isBash && !bashEnv.isAlways("")) {
            state.followBranches(bashEnv.all(), this::sourceBashEnv);
        }
    }

    /** Does what Bash does before each script: it expands the value of {@code BASH_ENV}, and sources that file. */
    private void sourceBashEnv(String value) {
        ShellScanner scanner = new ShellScanner(value.replaceFirst("^~/", "\\$HOME/"), Line.USER_COMMAND.number());
        Word fileName = new WordParser(scanner).quotedUntil(ShellScanner.END_OF_TEXT);
        state.followBranches(paths.absolute(variables.expand(fileName)).all(), this::source);
    }

    /** Follows a script that runs in the current shell, and so needs no particular first line. */
    void source(String name) {
        state.withJumpTarget(Jump.RETURN, () -> followFilesNamed(name, _ -> {}));
    }

    /**
     * Follows each file that a name may refer to. A bare name is also looked for on the PATH.
     *
     * @param onFirstLine is called with each file's first line, before the file's commands are followed
     */
    private void followFilesNamed(String name, Consumer<String> onFirstLine) {
        boolean isBareName = !name.contains("/");
        Set<String> files = new TreeSet<>(paths.absolute(Values.of(name)).all());
        if (isBareName) {
            files.addAll(paths.onPath(name));
        }
        cursor.require(files.stream().allMatch(Values::isKnown), "runs a file whose name the script does not show");

        boolean isPathKnown = state.get("PATH").all().stream().allMatch(Values::isKnown);
        if (isBareName && !isPathKnown) {
            boolean isFound = files.stream().map(File::new).anyMatch(File::exists);
            cursor.require(isFound, "needs a PATH that the script does not show");
        }
        state.followBranches(files, file -> followFile(file, onFirstLine));
    }

    private void followFile(String file, Consumer<String> onFirstLine) {
        Path path = Path.of(file);
        if (!Files.exists(path)) {
            return; // a missing file does nothing, and no allowed command can write it later
        }
        cursor.require(Files.isRegularFile(path) && Files.isReadable(path), "runs something that is no readable file");

        String script = LenientText.readHeadOrEmpty(path, StartScriptReader.MAX_BYTES);
        onFirstLine.accept(script.split("\n", 2)[0]);
        enter(new Line(file, script, 1), () -> followCommands(file, script));
    }

    /** Parses and follows one command at a time, as a shell does. Text after the final exit is never parsed. */
    private void followCommands(String file, String script) {
        ShellParser parser = new ShellParser(new ShellScanner(GradleStartScript.simplified(script), 1));
        while (state.isReachable() && parser.hasNext()) {
            interpreter.accept(parser.next());
        }
        if (state.isReachable()) {
            boolean wasReadCompletely = new File(file).length() <= StartScriptReader.MAX_BYTES;
            cursor.require(wasReadCompletely, "is followed by too much text");
        }
    }

    /** Follows the commands of a function or a script, with the cursor and {@code BASH_SOURCE} in the callee's file. */
    void enter(Line callee, Runnable commands) {
        Runnable commandsInFile =
                () -> {
                    state.set("BASH_SOURCE", Values.of(callee.file()));
                    commands.run();
                };
        cursor.visit(callee, () -> state.runAndRestore(List.of("BASH_SOURCE"), commandsInFile));
    }
}
