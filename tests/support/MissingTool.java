import org.opentest4j.TestAbortedException;

/**
 * Skips a test that needs a program beyond the JDK and the POSIX tools. The message is the name of that program.
 *
 * <p>{@code .ci/run} installs all such programs, and sets {@code REQUIRE_TOOLS=1}, with which this skip fails the run.
 * For what cannot be installed, such as another operating system or root's rights, use JUnit's assumptions.
 */
final class MissingTool extends TestAbortedException {

    private MissingTool(String tool) {
        super(tool);
    }

    static void skipUnless(boolean isInstalled, String tool) {
        if (!isInstalled) {
            throw new MissingTool(tool);
        }
    }
}
