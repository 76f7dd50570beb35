package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.program.ExecDiagnostics;
import bench.program.Program.GoPackage;
import bench.program.discover.FoundProgram.Kind;
import bench.program.go.GoSource;

/**
 * Decides whether a file in a user's repository is a program, and which command starts it.
 *
 * @param searchedFolder where the search began. A Go or Java file directly in this folder counts as a program more
 *                       readily than a deeper one, which is more likely to be only a part of a program
 */
record ProgramClassifier(Path searchedFolder, Context context) {

    /** Matches the names of documents, data and libraries. On a Windows drive, even these have the executable bit. */
    private static final Pattern DATA_FILE_NAME =
            Pattern.compile(
                    "(?i).*\\.(md|markdown|txt|rst|adoc|toml|json|jsonl|lock|ya?ml|xml|ini|cfg|csv|tsv|html?|css"
                            + "|png|jpe?g|gif|svg|pdf|docx?|pptx?|xlsx?|ipynb|zip|t?gz|tar|log|edn|scenario"
                            + "|o|a|so(\\.[0-9]+)*|dylib|rlib|rmeta|d|pdb|class|hi|cm[ioxat]+|beam|pyc)"
                            + "|(?i)[^.]*(readme|license|makefile)");

    /** Matches a call of {@code maelstrom test} outside a {@code #} comment. */
    private static final Pattern MAELSTROM_TEST = Pattern.compile("(?m)^[^#\\n]*\\bmaelstrom\\S*\\s+test\\s");

    private static final Pattern JAVA_PACKAGE = Pattern.compile("(?m)^package\\s");

    /** How much of a file is searched for the two patterns above. This bounds the time per file. */
    private static final int HEAD_BYTES = 10_000;

    /** The command prefix of a program that needs no interpreter or runtime in front of its file. */
    private static final List<String> NO_PREFIX = List.of();

    /** Returns the program that a file is or belongs to, or empty if there is none. A folder may be a Go program. */
    Optional<FoundProgram> classify(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".go") || Files.isDirectory(file)) {
            return classifyGo(file);
        }
        boolean isUsableFile = Files.isRegularFile(file) && (Files.isReadable(file) || Files.isExecutable(file));
        if (!isUsableFile || DATA_FILE_NAME.matcher(name).matches() || hasDotnetLauncher(file)) {
            return Optional.empty();
        }
        return name.endsWith(".java") ? classifyJava(file) : classifyOther(file);
    }

    /** Classifies a Go file or a folder. In a subfolder, only the file with {@code func main} counts as a program. */
    private Optional<FoundProgram> classifyGo(Path fileOrFolder) {
        // Go leaves some files out of a build, such as tests.
        boolean isIgnoredByGo = Files.isRegularFile(fileOrFolder) && !GoPackage.isInPackage(fileOrFolder);
        if (isIgnoredByGo || GoSource.of(fileOrFolder, List.of()).isEmpty()) {
            return Optional.empty();
        }
        boolean isAtTop = isAtTop(fileOrFolder);
        if (!isAtTop && !GoSource.hasMain(fileOrFolder)) {
            return Optional.empty();
        }
        if (isFolderWithSeveralMains(fileOrFolder)) {
            return Optional.empty(); // each of the files is a program of its own
        }
        Path program = isAtTop ? fileOrFolder : GoSource.programPath(fileOrFolder);
        return Optional.of(newProgram(NO_PREFIX, program, Kind.ENTRY_POINT));
    }

    private static boolean isFolderWithSeveralMains(Path fileOrFolder) {
        return GoPackage.filesIn(fileOrFolder).stream().filter(GoSource::hasMain).count() > 1;
    }

    /** Takes a Java file for a JBang script, unless it lies in a subfolder and declares a package. */
    private Optional<FoundProgram> classifyJava(Path file) throws IOException {
        boolean isPartOfProject = !isAtTop(file) && JAVA_PACKAGE.matcher(LenientText.head(file, HEAD_BYTES)).find();
        if (!isPartOfProject) {
            return Optional.of(newProgram(NO_PREFIX, file, Kind.ENTRY_POINT));
        }
        return NodeRecognizer.hasMain(file) ? Optional.of(newProgram(NO_PREFIX, file, Kind.UNBUILT)) : Optional.empty();
    }

    private Optional<FoundProgram> classifyOther(Path file) {
        Optional<List<String>> commandPrefix = ExecDiagnostics.commandPrefix(file, context);
        if (commandPrefix.isEmpty()) {
            boolean needsBuild = ExecDiagnostics.isUnbuilt(file, context);
            return needsBuild ? Optional.of(newProgram(NO_PREFIX, file, Kind.UNBUILT)) : Optional.empty();
        }
        if (isTestScript(file)) {
            return Optional.empty();
        }
        Kind kind = ExecDiagnostics.isProgram(file) ? Kind.ENTRY_POINT : Kind.SCRIPT_OR_MODULE;
        return Optional.of(newProgram(commandPrefix.get(), file, kind));
    }

    /** Whether a file lies directly in the searched folder. */
    private boolean isAtTop(Path file) {
        return file.getParent().equals(searchedFolder);
    }

    /** Whether a file is a .NET assembly with an executable beside it. That executable already counts as a program. */
    private static boolean hasDotnetLauncher(Path file) {
        return file.toString().endsWith(".dll")
                && Files.isRegularFile(Path.of(file.toString().replaceFirst("\\.dll$", "")));
    }

    /**
     * Whether a script runs {@code maelstrom test}. A script that also mentions the protocol does not count: it is
     * probably a node that only quotes this command.
     */
    private static boolean isTestScript(Path file) {
        String head = LenientText.readHeadOrEmpty(file, HEAD_BYTES);
        return MAELSTROM_TEST.matcher(head).find() && !NodeRecognizer.mentionsProtocol(head);
    }

    /** Returns a program that is named after its file, and whose command is this prefix followed by the file. */
    private static FoundProgram newProgram(List<String> commandPrefix, Path file, Kind kind) {
        List<String> command = Stream.concat(commandPrefix.stream(), Stream.of(file.toString())).toList();
        return new FoundProgram(file.getFileName().toString(), file, command, kind);
    }
}
