package bench.program.discover;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.ExecDiagnostics;
import bench.program.FileHead;
import bench.program.discover.FoundProgram.Kind;
import bench.program.go.GoSource;

/**
 * Guesses from a program's name and content whether it is a Maelstrom node. The main evidence is a word of Maelstrom's
 * protocol, such as {@code init_ok}.
 *
 * <p>Simply starting each program is not an option: a repository also has scripts that install, clean or deploy.
 */
public final class NodeRecognizer {

    /** Matches a reply of Maelstrom's protocol, or the use of a library for that protocol. */
    private static final Pattern PROTOCOL =
            Pattern.compile(
                    "(init|echo|generate|broadcast|add|send|txn)_ok"
                            + "|(Init|Echo|Generate|Broadcast|Add|Send|Txn)Ok|jepsen-io/maelstrom|Maelstrom\\.serve"
                            + "|in_reply_to|(from|import) maelstrom\\b");

    /** Matches the names of tests and build files, such as {@code test_echo.py}. They mention the protocol, too. */
    private static final Pattern TOOL_NAME =
            Pattern.compile("(?i)(.*[^a-z])?(tests?|spec|bench|check|setup)([^a-z].*)?");

    /** Matches names such as {@code main.py} and {@code index.js}. The protocol may then be in an imported file. */
    private static final Pattern ENTRY_POINT_NAME =
            Pattern.compile("(?i)(maelstrom[-_])?(_*main_*|index|app|server|node)(\\.\\w+)?");

    private static final Pattern MAIN_FUNCTION = Pattern.compile("\\b[Mm]ain\\s*\\(");

    /** Matches the name of a .NET project's main file, which may have top-level statements and no main function. */
    private static final Pattern DOTNET_MAIN_FILE = Pattern.compile("Program\\.[cf]s");

    private static final Pattern GRADLE_LAUNCHER = Pattern.compile(".*/build/install/[^/]+/bin/[^/.]+");

    /** How much of a source file is searched. This bounds the time spent on a large generated file. */
    private static final int MAX_SOURCE_BYTES = 1 << 20;

    /** How much of a binary is searched: 200 MiB. A debug build of a Rust node with tokio has about 50 MB. */
    private static final int MAX_BINARY_BYTES = 200 << 20;

    private NodeRecognizer() {}

    /** Whether a program is probably a node. Always false for a source file that must be compiled first. */
    public static boolean isLikelyNode(FoundProgram program) {
        if (isNamedLikeTool(program) || program.kind() == Kind.UNBUILT) {
            return false;
        }
        try {
            return hasContentOfNode(program);
        } catch (IOException e) {
            return false; // nothing is known about a file that cannot be read
        }
    }

    /** Looks for the protocol wherever this kind of program keeps its code. */
    private static boolean hasContentOfNode(FoundProgram program) throws IOException {
        Path file = program.file();
        if (Files.isDirectory(file)) { // only a Go program is a folder
            return sourcesMentionProtocol(goModuleRoot(file));
        }
        if (file.toString().endsWith(".go")) {
            return GoSource.hasMain(file) && sourcesMentionProtocol(goModuleRoot(file.getParent()));
        }
        boolean isDotnet = file.toString().endsWith(".dll") || Files.exists(Path.of(file + ".dll"));
        if (isDotnet) {
            return assembliesMentionProtocol(file.getParent());
        }
        if (ExecDiagnostics.isNative(file)) {
            return binaryMentionsProtocol(Files.newInputStream(file));
        }
        if (file.toString().endsWith(".jar")) {
            return jarMentionsProtocol(file);
        }
        return isGradleLauncher(file) || isLikelyNodeScript(program);
    }

    /** Whether this is the source file with the main function of a program that must be compiled first. */
    public static boolean isUnbuiltMain(FoundProgram program) {
        if (program.kind() != Kind.UNBUILT || isNamedLikeTool(program)) {
            return false;
        }
        try {
            return DOTNET_MAIN_FILE.matcher(program.name()).matches() || hasMain(program.file());
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a file lies where {@code gradle installDist} puts a program's start script. */
    public static boolean isGradleLauncher(Path file) {
        return GRADLE_LAUNCHER.matcher(file.toString()).matches();
    }

    static boolean mentionsProtocol(String source) {
        return PROTOCOL.matcher(source).find();
    }

    static boolean hasMain(Path source) throws IOException {
        return MAIN_FUNCTION.matcher(LenientText.head(source, MAX_SOURCE_BYTES)).find();
    }

    private static boolean isNamedLikeTool(FoundProgram program) {
        return TOOL_NAME.matcher(program.name()).matches();
    }

    /** Judges a program in an interpreted language, or a JBang script. A shell script never counts as a node. */
    private static boolean isLikelyNodeScript(FoundProgram program) throws IOException {
        Path file = program.file();
        FileHead head = FileHead.of(file);
        boolean commandHasInterpreter = program.commandLine().size() > 1;
        boolean hasInterpreter = commandHasInterpreter || head.hasShebang() || program.name().endsWith(".java");
        if (!hasInterpreter || head.isShellScript()) {
            return false;
        }

        String text = LenientText.head(file, MAX_SOURCE_BYTES);
        boolean isEntryPoint = ENTRY_POINT_NAME.matcher(program.name()).matches() || file.endsWith("pyproject.toml");
        if (isEntryPoint) {
            Path folder = file.getParent();
            Path project = folder.endsWith("bin") ? folder.getParent() : folder;
            return mentionsProtocol(text) || sourcesMentionProtocol(project);
        }
        boolean isNpmScript = file.endsWith("package.json"); // then the text is the manifest, and not the program
        return !isNpmScript && mentionsProtocol(text);
    }

    /** Returns the root of the Go module around a package, or the package's folder if it is in no module. */
    private static Path goModuleRoot(Path folder) {
        return FileTree.nearestFolderContaining("go.mod", folder).orElse(folder);
    }

    private static boolean sourcesMentionProtocol(Path folder) throws IOException {
        for (Path source : WatchedFiles.sourcesIn(folder)) {
            if (mentionsProtocol(LenientText.head(source, MAX_SOURCE_BYTES))) {
                return true;
            }
        }
        return false;
    }

    /** Searches all .NET assemblies in a folder, because a program's libraries lie beside the program. */
    private static boolean assembliesMentionProtocol(Path folder) throws IOException {
        try (DirectoryStream<Path> assemblies = Files.newDirectoryStream(folder, "*.dll")) {
            for (Path assembly : assemblies) {
                // String literals are in UTF-16, where each ASCII character is followed by a null byte.
                String text = Files.readString(assembly, StandardCharsets.ISO_8859_1).replace("\0", "");
                if (text.contains("init_ok")) {
                    return true;
                }
            }
            return false;
        }
    }

    private static boolean jarMentionsProtocol(Path file) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (binaryMentionsProtocol(jar.getInputStream(entry))) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Whether compiled code contains words of Maelstrom's protocol. Closes the stream.
     *
     * <p>A node may lack the literal {@code init_ok}, because it appends "_ok" to the request's type, and it need not
     * read {@code node_id}. But every node has to copy {@code msg_id} to {@code in_reply_to}. This method searches for
     * plain strings, which is much faster than a regular expression.
     */
    public static boolean binaryMentionsProtocol(InputStream binary) throws IOException {
        try (binary) {
            String bytes = new String(binary.readNBytes(MAX_BINARY_BYTES), StandardCharsets.ISO_8859_1);
            if (bytes.contains("init_ok")) {
                return true;
            }
            return bytes.contains("in_reply_to") && (bytes.contains("msg_id") || bytes.contains("node_id"));
        }
    }
}
