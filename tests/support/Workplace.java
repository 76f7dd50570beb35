import module java.base;
import bench.base.io.FileTree;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The folder of a class whose tests run many commands. A JVM cannot change its working directory. That is why all
 * tests of the class get the same folder, emptied, and {@link MaelstromCommand} runs their commands in one JVM there;
 * one for each environment.
 */
final class Workplace implements BeforeEachCallback, AfterAllCallback {

    private static final Map<Path, Workplace> OPEN = new ConcurrentHashMap<>();

    private final Path folder;
    private final Map<Map<String, String>, CommandServer> servers = new ConcurrentHashMap<>();

    Workplace() {
        try {
            folder = Files.createTempDirectory("workplace").toRealPath();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        OPEN.put(folder, this);
    }

    Path folder() {
        return folder;
    }

    @Override
    public void beforeEach(ExtensionContext test) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            files.forEach(FileTree::delete);
        }
    }

    @Override
    public void afterAll(ExtensionContext tests) throws Exception {
        for (CommandServer server : servers.values()) {
            server.close();
        }
        OPEN.remove(folder);
        FileTree.delete(folder);
    }

    /** The process that runs a shell's commands; none if the shell's folder is no workplace. */
    static Optional<CommandServer> server(Shell shell) {
        return Optional.ofNullable(OPEN.get(shell.folder())).map(place ->
                place.servers.computeIfAbsent(shell.environment(), _ -> MaelstromCommand.server(shell)));
    }
}
