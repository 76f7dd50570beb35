package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.io.Paragraph;

/**
 * Says how to run a file, judging by its extension alone.
 *
 * <p>The knowledge is in {@code endings.txt}, which has one paragraph for each table of this class. A line there lists
 * extensions, and then the text for them: {@code .js .mjs .cjs: node}. In advice, {@code %s} stands for the file.
 */
final class FileExtensions {

    /** A .NET assembly has the header of a Windows binary on all systems, but is started by {@code dotnet}. */
    static final String DOTNET_ASSEMBLY = ".dll";

    /** The commands that run source files without a build. */
    private static final Map<String, String> INTERPRETERS = readTable(0);

    /** Advice for files that the system cannot start by themselves, such as {@code .class} and {@code .bat}. */
    private static final Map<String, String> START_ADVICE = readTable(1);

    /** Advice for the source files of compiled languages. */
    private static final Map<String, String> BUILD_ADVICE = readTable(2);

    private static final String TYPESCRIPT_ON_NODE = "node";

    private static final Set<String> TYPESCRIPT = Set.of(".ts", ".mts", ".cts");

    /** The runtimes that can run a TypeScript file, in order of preference. */
    private static final List<TypeScriptRuntime> TYPESCRIPT_RUNTIMES =
            List.of(
                    new TypeScriptRuntime("bun run", List.of("bun.lock", "bun.lockb", "bunfig.toml")),
                    new TypeScriptRuntime(TYPESCRIPT_ON_NODE, List.of("package.json")),
                    new TypeScriptRuntime("deno run --allow-all", List.of("deno.json", "deno.jsonc", "deno.lock")));

    /**
     * @param command   the command to which the source file is appended
     * @param manifests any of these files marks its folder as a project for this runtime
     */
    private record TypeScriptRuntime(String command, List<String> manifests) {}

    private FileExtensions() {}

    /** Returns a file's extension with its dot, or the whole file name if that has no dot. */
    static String of(Path file) {
        String name = file.getFileName().toString();
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }

    /** Returns the command that usually runs this source file, such as {@code python3} or {@code bun run}. */
    static Optional<String> interpreter(Path file, Context context) {
        String extension = of(file);
        if (TYPESCRIPT.contains(extension)) {
            return Optional.of(typeScriptCommand(file, context));
        }
        return Optional.ofNullable(INTERPRETERS.get(extension));
    }

    /**
     * Returns the command that runs a TypeScript file. The nearest project folder decides, and the default is Node.js.
     * If that folder has the manifests of several runtimes, an installed runtime is preferred.
     */
    private static String typeScriptCommand(Path source, Context context) {
        for (Path folder = source.getParent(); folder != null; folder = folder.getParent()) {
            List<String> commands = new ArrayList<>();
            for (TypeScriptRuntime runtime : TYPESCRIPT_RUNTIMES) {
                if (runtime.manifests.stream().map(folder::resolve).anyMatch(Files::exists)) {
                    commands.add(runtime.command);
                }
            }
            if (!commands.isEmpty()) {
                Predicate<String> isInstalled = command -> context.onPath(command.split(" ")[0]).isPresent();
                return commands.stream().filter(isInstalled).findFirst().orElse(commands.getFirst());
            }
        }
        return TYPESCRIPT_ON_NODE;
    }

    /** Returns a file with its extension in lower case, if only that spelling is known, as for {@code mine.JAVA}. */
    static Optional<Path> withKnownSpelling(Path file) {
        String extension = of(file);
        String lowerCase = extension.toLowerCase(Locale.ROOT);
        if (isKnown(extension) || !isKnown(lowerCase)) {
            return Optional.empty();
        }
        String name = file.getFileName().toString();
        return Optional.of(file.resolveSibling(name.substring(0, name.length() - extension.length()) + lowerCase));
    }

    private static boolean isKnown(String extension) {
        boolean isInTable =
                INTERPRETERS.containsKey(extension)
                        || START_ADVICE.containsKey(extension)
                        || isCompiledLanguage(extension);
        return isInTable || extension.equals(".java") || TYPESCRIPT.contains(extension);
    }

    static boolean isCompiledLanguage(String extension) {
        return BUILD_ADVICE.containsKey(extension);
    }

    /**
     * Returns what the user should do with a file that needs a build or another command. The phrase continues after the
     * file's name, and so begins with a space.
     *
     * @param argument the file, as it should appear in a suggested command
     */
    static Optional<String> advice(String extension, String argument) {
        if (START_ADVICE.containsKey(extension)) {
            return Optional.of(" " + START_ADVICE.get(extension).formatted(argument));
        }
        if (isCompiledLanguage(extension)) {
            return Optional.of(" must be compiled: " + BUILD_ADVICE.get(extension).formatted(argument));
        }
        return Optional.empty();
    }

    private static Map<String, String> readTable(int paragraphIndex) {
        Map<String, String> textByExtension = new HashMap<>();
        for (String line : Paragraph.read("bench/program/endings.txt").get(paragraphIndex).lines()) {
            String[] extensionsAndText = line.split(": ", 2);
            for (String extension : extensionsAndText[0].split(" ")) {
                textByExtension.put(extension, extensionsAndText[1]);
            }
        }
        return textByExtension;
    }
}
