package bench.program.discover;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.program.ExecDiagnostics;
import bench.program.discover.ProgramFinder.Found;
import bench.program.go.GoSource;

/**
 * Tells from its content whether a program is probably a Maelstrom node. A repository also has scripts that install,
 * clean or deploy, and those must never be started to find out what they are.
 */
public final class NodeRecognizer {

    /** A reply of Maelstrom's protocol, or the use of a library for it. */
    private static final Pattern PROTOCOL =
            Pattern.compile(
                    "(init|echo|generate|broadcast|add|send|txn)_ok"
                            + "|(Init|Echo|Generate|Broadcast|Add|Send|Txn)Ok|jepsen-io/maelstrom|Maelstrom\\.serve"
                            + "|in_reply_to|(from|import) maelstrom\\b");

    /** Tests and build files mention the protocol, too. */
    private static final Pattern TOOL = Pattern.compile("(?i)(.*[^a-z])?(tests?|spec|bench|check|setup)([^a-z].*)?");

    /** An entry point may leave the protocol to the modules around it. */
    private static final Pattern ENTRY_POINT =
            Pattern.compile("(?i)(maelstrom[-_])?(_*main_*|index|app|server|node)(\\.\\w+)?");

    private static final Pattern MAIN = Pattern.compile("\\b[Mm]ain\\s*\\(");

    /** Its statements need no function around them. */
    private static final Pattern DOTNET_MAIN = Pattern.compile("Program\\.[cf]s");

    private static final Pattern SHELL_SCRIPT = Pattern.compile("#!.*\\b(ba|da|z|k)?sh\\b");
    private static final Pattern GRADLE_LAUNCHER = Pattern.compile(".*/build/install/[^/]+/bin/[^/.]+");

    private static final int SOURCE_BYTES = 1 << 20;

    /** A debug build of a Rust node with tokio has about 50 MB. */
    private static final int BINARY_BYTES = 200 << 20;

    private NodeRecognizer() {}

    public static boolean isLikelyNode(Found program) {
        Path file = program.file();
        try {
            if (TOOL.matcher(program.name()).matches() || program.sign() == ProgramFinder.Sign.UNBUILT) {
                return false;
            } else if (Files.isDirectory(file)) {
                return sourcesMentionProtocol(module(file));
            } else if (file.toString().endsWith(".go")) {
                return GoSource.hasMain(file) && sourcesMentionProtocol(module(file.getParent()));
            } else if (file.toString().endsWith(".dll") || Files.exists(Path.of(file + ".dll"))) {
                return assembliesMentionProtocol(file.getParent());
            } else if (ExecDiagnostics.isNative(file)) {
                return binaryMentionsProtocol(Files.newInputStream(file));
            } else if (file.toString().endsWith(".jar")) {
                return jarMentionsProtocol(file);
            }
            return isGradleLauncher(file) || isLikelyNodeScript(program);
        } catch (IOException e) {
            return false; // nothing is known about a file that cannot be read
        }
    }

    /** Whether this is the source file with the main function of a program that has to be compiled first. */
    public static boolean isUnbuiltMain(Found program) {
        try {
            return program.sign() == ProgramFinder.Sign.UNBUILT
                    && !TOOL.matcher(program.name()).matches()
                    && (DOTNET_MAIN.matcher(program.name()).matches() || hasMain(program.file()));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether this is the start script that {@code gradle installDist} writes. */
    public static boolean isGradleLauncher(Path file) {
        return GRADLE_LAUNCHER.matcher(file.toString()).matches();
    }

    static boolean mentionsProtocol(String source) {
        return PROTOCOL.matcher(source).find();
    }

    static boolean hasMain(Path source) throws IOException {
        return MAIN.matcher(LenientText.head(source, SOURCE_BYTES)).find();
    }

    private static boolean isLikelyNodeScript(Found program) throws IOException {
        Path file = program.file();
        String text = LenientText.head(file, SOURCE_BYTES);
        boolean hasInterpreter =
                program.words().size() > 1 || text.startsWith("#!") || program.name().endsWith(".java");
        if (!hasInterpreter || SHELL_SCRIPT.matcher(text).lookingAt()) {
            return false;
        }
        boolean isEntryPoint = ENTRY_POINT.matcher(program.name()).matches() || file.endsWith("pyproject.toml");
        Path project = file.getParent().endsWith("bin") ? file.getParent().getParent() : file.getParent();
        return isEntryPoint
                ? mentionsProtocol(text) || sourcesMentionProtocol(project)
                : !file.endsWith("package.json") && mentionsProtocol(text);
    }

    /** The root of the Go module around a package, or the package's folder if it is in none. */
    private static Path module(Path folder) {
        return FileTree.nearestWith("go.mod", folder).orElse(folder);
    }

    private static boolean sourcesMentionProtocol(Path folder) throws IOException {
        for (Path source : WatchedFiles.sourcesIn(folder)) {
            if (mentionsProtocol(LenientText.head(source, SOURCE_BYTES))) {
                return true;
            }
        }
        return false;
    }

    /** .NET keeps string literals in UTF-16, and a program's libraries beside it. */
    private static boolean assembliesMentionProtocol(Path folder) throws IOException {
        try (DirectoryStream<Path> assemblies = Files.newDirectoryStream(folder, "*.dll")) {
            for (Path assembly : assemblies) {
                if (Files.readString(assembly, StandardCharsets.ISO_8859_1).replace("\0", "").contains("init_ok")) {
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
     * Closes the stream. A node may put the types of its replies together, and need not read its own name, but it has
     * to copy {@code msg_id} to {@code in_reply_to}. A plain search is much faster than a pattern.
     */
    public static boolean binaryMentionsProtocol(InputStream binary) throws IOException {
        try (binary) {
            String bytes = new String(binary.readNBytes(BINARY_BYTES), StandardCharsets.ISO_8859_1);
            return bytes.contains("init_ok")
                    || bytes.contains("in_reply_to") && (bytes.contains("msg_id") || bytes.contains("node_id"));
        }
    }
}
