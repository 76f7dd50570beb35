package bench.program;

import module java.base;
import bench.base.Context;

/**
 * Finds the usual reasons why the operating system cannot start a file, such as a missing executable bit or Windows
 * line endings, and says how to fix them.
 *
 * <p>Each result is a phrase that the caller appends to the file's name, and so begins with a space:
 * {@code " is not executable; run chmod +x on it"}.
 */
final class StartProblems {

    /** Matches {@code broadcast.java.txt}. Windows and some editors add such an extension, and then hide it. */
    private static final Pattern HIDDEN_EXTENSION = Pattern.compile("(?<intended>.+\\.(?:java|py|js|rb|go|sh))\\.txt");

    /** Matches a first line that ends in CR LF (Windows) or in CR alone (old Mac). */
    private static final Pattern NON_UNIX_FIRST_LINE = Pattern.compile("[^\r\n]*\r(?<lineFeed>\n)?");

    private static final Pattern CONTAINS_SPACE = Pattern.compile(".* .*");

    private StartProblems() {}

    /** Returns the first problem with the file itself, or empty if none is found. The PATH is not checked. */
    static Optional<String> findInFile(Path file, Context context) {
        Path shown = context.shown(file);
        Matcher hidden = HIDDEN_EXTENSION.matcher(shown.getFileName().toString());
        if (hidden.matches()) {
            Path intended = shown.resolveSibling(hidden.group("intended"));
            return Optional.of(" has an extra file extension: mv '%s' '%s'".formatted(shown, intended));
        }

        FileHead head = FileHead.of(file);
        String extension = FileExtensions.of(shown);
        boolean isNativeProgram = head.isNative() && !extension.equals(FileExtensions.DOTNET_ASSEMBLY);
        boolean startsItself = head.isSelfStartingScript() || isNativeProgram;
        if (!startsItself) {
            Optional<String> advice = FileExtensions.advice(extension, asArgument(shown));
            if (advice.isPresent()) {
                return advice;
            }
        }

        // From here on, the file is of a kind that could run, so check what the system needs in order to start it.
        Optional<String> interpreter = FileExtensions.interpreter(file, context);
        if (!Files.isExecutable(file)) {
            String alternative = interpreter.map(command -> ", or type " + binOption(command, shown)).orElse("");
            return Optional.of(notExecutable(file) + alternative);
        }
        if (head.hasBomBeforeFirstLine()) {
            return Optional.of(
                    " is saved with a byte-order mark, an invisible character before its first line: "
                            + "save it as UTF-8 without BOM");
        }
        if (head.startsWithShebang()) {
            return wrongLineEndings(head).or(() -> missingAbsoluteInterpreter(head));
        }
        return startsItself ? Optional.empty() : interpreter.map(command -> missingShebang(command, shown));
    }

    /** Reports a shebang line such as {@code #!/usr/bin/env deno} on a machine without that interpreter. */
    static Optional<String> interpreterNotOnPath(Path file, Context context) {
        return FileHead.of(file)
                .envInterpreter()
                .filter(interpreter -> context.onPath(interpreter).isEmpty())
                .map(" needs %s, which is not on the PATH"::formatted);
    }

    private static String notExecutable(Path file) {
        if (Mounts.isNoexec(file)) {
            return " is on a file system that forbids executables (it is mounted with noexec): build it in another "
                    + "folder, such as /tmp, and give --bin that path";
        }
        return " is not executable; run chmod +x on it";
    }

    /** Reports a carriage return in the shebang line. The fix uses perl, because sed has other options on a Mac. */
    private static Optional<String> wrongLineEndings(FileHead head) {
        Matcher firstLine = NON_UNIX_FIRST_LINE.matcher(head.text());
        if (!firstLine.lookingAt()) {
            return Optional.empty();
        }
        boolean isOldMac = firstLine.group("lineFeed") == null;
        String style = isOldMac ? "old Mac" : "Windows";
        String substitution = isOldMac ? "s/\\r/\\n/g" : "s/\\r$//";
        String problem = " has %s line endings, so the program in its first line is not found; ".formatted(style);
        return Optional.of(problem + "run perl -pi -e '%s' on it".formatted(substitution));
    }

    /** Reports a shebang line that was written for another machine, such as {@code #!/opt/homebrew/bin/python3}. */
    private static Optional<String> missingAbsoluteInterpreter(FileHead head) {
        String message =
                " names %s in its first line, which does not exist here; #!/usr/bin/env %2$s finds %2$s on the PATH";
        return head.absoluteInterpreter()
                .filter(Files::notExists)
                .map(interpreter -> message.formatted(interpreter, interpreter.getFileName()));
    }

    private static String missingShebang(String interpreter, Path shown) {
        String splitOption = interpreter.contains(" ") ? "-S " : ""; // lets env split a command with arguments
        return " needs the first line #!/usr/bin/env %s%s, because otherwise a shell runs it; or type %s"
                .formatted(splitOption, interpreter, binOption(interpreter, shown));
    }

    private static String binOption(String interpreter, Path shown) {
        return "--bin '" + interpreter + " " + asArgument(shown) + "'";
    }

    /** Puts a path with a space into double quotes, because the suggested command is already in single quotes. */
    private static String asArgument(Path shown) {
        return CONTAINS_SPACE.matcher(shown.toString()).replaceFirst("\"$0\"");
    }
}
