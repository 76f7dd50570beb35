package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import java.util.jar.Attributes;

/** Finds out, without running a file, whether it is a program, and how this machine can start it. */
public final class ExecDiagnostics {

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

    /** Whether a file is executable, and nothing is known that would keep the system from starting it. */
    private static boolean startsDirectly(Path file, Context context) {
        return Files.isExecutable(file)
                && StartProblems.findInFile(file, context).isEmpty()
                && !namesMissingVersion(file, context);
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
                || head.shebangCommand().isPresent()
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

    /** Returns the command that starts a shell script, even on a file system that is mounted with {@code noexec}. */
    public static List<String> words(Path script) {
        return isMountedWithNoexec(script) ? List.of("/bin/sh", script.toString()) : List.of(script.toString());
    }

    /**
     * Whether a file lies on a file system from which no program can start, whatever its executable bit says. Some
     * universities mount home folders like this.
     */
    public static boolean isMountedWithNoexec(Path file) {
        return Mounts.isNoexec(file);
    }
}
