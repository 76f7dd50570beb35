package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import java.util.jar.Attributes;

/** Finds out, without running a file, whether it is a program, and how this machine can start it, or why it cannot. */
public final class ExecDiagnostics {
    static final String NOT_ON_PATH = " needs %s, which is not on the PATH";

    /** Matches {@code broadcast.java.txt}. Windows and some editors add such an extension, and then hide it. */
    private static final Pattern HIDDEN_EXTENSION = Pattern.compile("(?<intended>.+\\.(?:java|py|js|rb|go|sh))\\.txt");

    /** Matches a first line that ends in CR LF (Windows) or in CR alone (old Mac). */
    private static final Pattern NON_UNIX_FIRST_LINE = Pattern.compile("[^\r\n]*\r(?<lineFeed>\n)?");

    private static final Pattern CONTAINS_SPACE = Pattern.compile(".* .*");

    // A line of Linux's mount table has these fields: device, mount point, type, options. See fstab(5).
    private static final int MOUNT_POINT_FIELD = 1;
    private static final int OPTIONS_FIELD = 3;

    /** How the mount table writes a space in a path. */
    private static final String ESCAPED_SPACE = "\\040";

    private ExecDiagnostics() {}

    /**
     * Returns the arguments to put in front of a file to start it, or an empty Optional if the file cannot be started.
     *
     * <p>The list is empty if the system starts the file by itself. Otherwise it names a runtime, such as
     * {@code java -jar}, or an interpreter. A script needs an interpreter if it lacks its executable bit, has Windows
     * line endings, or names a version of its interpreter that is not installed.
     */
    public static Optional<List<String>> commandPrefix(Path file, Context context) {
        FileHead head = FileHead.of(file);
        String extension = FileExtensions.of(file);
        boolean isAssembly = extension.equals(FileExtensions.DOTNET_ASSEMBLY);
        boolean isNativeProgram = head.isNative() && !isAssembly;
        if (isNativeProgram || startsDirectly(file, context)) {
            return platformMismatch(file, context).isPresent() ? Optional.empty() : Optional.of(List.of());
        }
        if (isAssembly) {
            // An assembly without a runtime configuration is a library.
            Path configuration = Path.of(file.toString().replaceFirst("dll$", "runtimeconfig.json"));
            return Files.exists(configuration) ? Optional.of(List.of("dotnet")) : Optional.empty();
        }
        if (extension.equals(".jar")) {
            return hasMainClass(file) ? Optional.of(List.of("java", "-jar")) : Optional.empty();
        }
        return head.shebangCommand()
                .filter(command -> isInstalled(command.getFirst(), context))
                .or(() -> usualInterpreter(file, context));
    }

    /**
     * Returns the {@link #commandPrefix} of a source file, or an empty list if the file needs none, or is no source
     * file. A shell script with Windows line endings gets none either, because it would fail in obscure ways.
     */
    static List<String> interpreterOfSource(Path file, Context context) {
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        FileHead head = FileHead.of(file);
        if (interpreterNotOnPath(file, context).isPresent() && !namesMissingVersion(file, context)) {
            return head.shebangCommand().orElse(List.of()); // another interpreter would be a guess
        }
        boolean hasKnownEnding = FileExtensions.interpreter(file, context).isPresent();
        boolean hasCleanShebang = head.startsWithShebang() && wrongLineEndings(head).isEmpty();
        return hasKnownEnding || hasCleanShebang ? commandPrefix(file, context).orElse(List.of()) : List.of();
    }

    /** Whether a file is executable, and nothing is known that would keep the system from starting it. */
    private static boolean startsDirectly(Path file, Context context) {
        boolean lacksShebang =
                !FileHead.of(file).isSelfStartingScript() && FileExtensions.interpreter(file, context).isPresent();
        return !lacksShebang && findProblem(file, context).isEmpty() && !namesMissingVersion(file, context);
    }

    /** Whether the shebang line names {@code python} or {@code python3.9} on a machine with only {@code python3}. */
    private static boolean namesMissingVersion(Path file, Context context) {
        Optional<String> usual = FileExtensions.interpreter(file, context);
        Optional<String> named = FileHead.of(file).envInterpreter();
        if (usual.isEmpty() || named.isEmpty()) {
            return false;
        }
        boolean isMissing = context.onPath(named.get()).isEmpty();
        return isMissing && withoutVersion(named.get()).equals(withoutVersion(usual.get()));
    }

    private static String withoutVersion(String command) {
        return command.replaceFirst("[\\d.]+$", "");
    }

    private static boolean isInstalled(String interpreter, Context context) {
        return interpreter.startsWith("/")
                ? Files.isExecutable(Path.of(interpreter))
                : context.onPath(interpreter).isPresent();
    }

    /** Returns the command that usually runs files with this extension. For TypeScript, the file's project decides. */
    public static Optional<List<String>> usualInterpreter(Path file, Context context) {
        return FileExtensions.interpreter(file, context).map(command -> List.of(command.split(" ")));
    }

    /** Whether a file is a jar with a main class, and has no start script in front of its content. */
    static boolean isRunnableJar(Path file) {
        return file.toString().endsWith(".jar") && hasMainClass(file) && !FileHead.of(file).startsWithShebang();
    }

    private static boolean hasMainClass(Path archive) {
        try (JarFile jar = new JarFile(archive.toFile())) {
            Manifest manifest = jar.getManifest();
            return manifest != null && manifest.getMainAttributes().containsKey(Attributes.Name.MAIN_CLASS);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a file is evidently meant to be started, and is not just source code that an interpreter could run. */
    public static boolean isProgram(Path file) {
        FileHead head = FileHead.of(file);
        return Files.isExecutable(file)
                || head.hasShebang()
                || head.isNative()
                || FileExtensions.of(file).equals(".jar");
    }

    /** Whether a file is a native binary for any operating system. */
    public static boolean isNative(Path file) {
        return FileHead.of(file).isNative();
    }

    /** Whether a file is source code of a compiled language, or a binary that must be rebuilt for this machine. */
    public static boolean isUnbuilt(Path file, Context context) {
        return FileExtensions.isCompiledLanguage(FileExtensions.of(file))
                || platformMismatch(file, context).isPresent();
    }

    /**
     * Returns a sentence for the user if a binary was built for another operating system, processor or dynamic linker.
     * That may explain a failure, but does not predict one: some systems can start such a binary anyway.
     */
    public static Optional<String> platformMismatch(Path file, Context context) {
        FileHead head = FileHead.of(file);
        if (!head.isNative()) {
            return Optional.empty();
        }
        String localSystem = System.getProperty("os.name").replace("Mac OS X", "macOS");
        String localProcessor = System.getProperty("os.arch").replace("x86_64", "amd64");
        String system = head.targetSystem().orElseThrow();
        String processor = head.targetProcessor().orElse(localProcessor);

        boolean isSameProcessor = processor.equals(localProcessor);
        if (system.equals(localSystem) && isSameProcessor) {
            return ElfFile.missingLinker(file).map(linker -> describeMissingLinker(context.shown(file), linker));
        }
        String target = isSameProcessor ? system : system + " on " + processor;
        String message = "%s is a program for %s. This machine has %s on %s: build it here.";
        return Optional.of(message.formatted(context.shown(file), target, localSystem, localProcessor));
    }

    private static String describeMissingLinker(Path shown, String linker) {
        return "%s was built on another Linux, and needs its dynamic linker %s: build it here."
                .formatted(shown, Printable.text(linker));
    }

    // ---- why the system cannot start a file ----

    /**
     * Returns the first problem with the file itself and how to fix it, or empty if none is found. The PATH is not
     * checked. The result continues after the file's name: {@code " is not executable; run chmod +x on it"}.
     */
    static Optional<String> findProblem(Path file, Context context) {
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

        // A script with JBang's first line would start after chmod, but not as the Java source that its author means.
        boolean needsExtension = !isNativeProgram && !head.hasShebang() && !(startsItself && Files.isExecutable(file));
        Optional<Path> respelled = FileExtensions.withKnownSpelling(shown);
        if (needsExtension && respelled.isPresent()) {
            return Optional.of(" needs its extension in lower case: mv '%s' '%s'".formatted(shown, respelled.get()));
        }
        if (!startsItself) {
            Optional<String> advice = FileExtensions.advice(extension, asArgument(shown));
            if (advice.isPresent()) {
                return advice;
            }
        }

        // From here on, the file is of a kind that could run, so check what the system needs in order to start it.
        if (!Files.isExecutable(file)) {
            return Optional.of(notExecutable(file));
        }
        if (head.hasBomBeforeFirstLine()) {
            return Optional.of(
                    " is saved with a byte-order mark, an invisible character before its first line: "
                            + "save it as UTF-8 without BOM");
        }
        if (head.startsWithShebang()) {
            return wrongLineEndings(head).or(() -> missingAbsoluteInterpreter(head));
        }
        return Optional.empty();
    }

    /** Reports a shebang line such as {@code #!/usr/bin/env deno} on a machine without that interpreter. */
    static Optional<String> interpreterNotOnPath(Path file, Context context) {
        return FileHead.of(file)
                .envInterpreter()
                .filter(interpreter -> context.onPath(interpreter).isEmpty())
                .map(NOT_ON_PATH::formatted);
    }

    private static String notExecutable(Path file) {
        if (isMountedWithNoexec(file)) {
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

    /** Puts a path with a space into double quotes, because the suggested command is already in single quotes. */
    private static String asArgument(Path shown) {
        return CONTAINS_SPACE.matcher(shown.toString()).replaceFirst("\"$0\"");
    }

    // ---- file systems that forbid executables ----

    /** Returns the command that starts a shell script, even on a file system that is mounted with {@code noexec}. */
    public static List<String> words(Path script) {
        return isMountedWithNoexec(script) ? List.of("/bin/sh", script.toString()) : List.of(script.toString());
    }

    /**
     * Whether a file lies on a file system from which no program can start, whatever its executable bit says. Some
     * universities mount home folders like this. False if that is unknown.
     */
    public static boolean isMountedWithNoexec(Path file) {
        try {
            List<String> table = Files.readAllLines(Path.of("/proc/self/mounts"));
            return mountOptions(file.toRealPath(), table).contains("noexec");
        } catch (IOException e) {
            return false; // this is not Linux, or the file does not exist
        }
    }

    /**
     * Returns the options of the mount that holds a file. If several mount points contain the file, the deepest one
     * counts: {@code /home} rather than {@code /}. Of two mounts at the same point, the later one hides the earlier.
     */
    private static List<String> mountOptions(Path realFile, List<String> table) {
        String[] visible = null;
        for (String line : table) {
            String[] mount = line.split(" ");
            Path mountPoint = mountPoint(mount);
            boolean hidesEarlier = visible == null || mountPoint.startsWith(mountPoint(visible));
            if (realFile.startsWith(mountPoint) && hidesEarlier) {
                visible = mount;
            }
        }
        return visible == null ? List.of() : List.of(visible[OPTIONS_FIELD].split(","));
    }

    private static Path mountPoint(String[] mount) {
        return Path.of(mount[MOUNT_POINT_FIELD].replace(ESCAPED_SPACE, " "));
    }
}
