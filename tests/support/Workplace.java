import module java.base;
import bench.base.io.FileTree;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The working directory of a class whose tests run commands. It has its real path, and is emptied for each test. */
final class Workplace implements BeforeEachCallback, AfterAllCallback {

    private final Path folder;

    Workplace() {
        try {
            folder = Files.createTempDirectory("workplace").toRealPath();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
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
    public void afterAll(ExtensionContext tests) {
        FileTree.delete(folder);
    }
}
