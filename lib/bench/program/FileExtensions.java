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

    private FileExtensions() {}

    /** Returns a file's extension with its dot, or the whole file name if that has no dot. */
    static String of(Path file) {
        String name = file.getFileName().toString();
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }

    /** Returns the command that usually runs this source file, such as {@code python3} or {@code npx tsx}. */
    static Optional<String> interpreter(Path file, Context context) {
        String extension = of(file);
        if (extension.equals(".ts")) {
            return Optional.of(TypeScriptRuntime.commandFor(file, context));
        }
        return Optional.ofNullable(INTERPRETERS.get(extension));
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
