package bench.cli.release;

import module java.base;
import bench.base.os.Platform;
import bench.program.BuildException;
import java.util.spi.ToolProvider;

/**
 * Builds the small JDK that {@code maelstrom package --with-java} includes for machines without Java. It is a subset of
 * the JDK that runs the bench, made with jlink.
 */
public final class BundledJdk {

    /**
     * The modules to include. The bench needs some of them, and upstream Maelstrom and the scripts need the others. The
     * last one lets a debugger attach.
     */
    private static final List<String> MODULES =
            List.of(
                    "java.se",
                    "jdk.compiler",
                    "jdk.jartool",
                    "jdk.httpserver",
                    "jdk.management",
                    "jdk.unsupported",
                    "jdk.jdwp.agent");

    /**
     * {@code zip-0} turns compression off: the package's archive is then smaller, and Java starts faster. {@code
     * --ignore-modified-runtime} accepts a JDK that has been changed, for example with a company's certificates. Such
     * changes are copied, too.
     */
    private static final List<String> JLINK_OPTIONS =
            List.of(
                    "--strip-debug",
                    "--no-header-files",
                    "--no-man-pages",
                    "--compress",
                    "zip-0",
                    "--ignore-modified-runtime");

    private BundledJdk() {}

    /**
     * Builds the small JDK in a folder that does not exist yet.
     *
     * @throws BuildException if the running JDK has no jlink, or if jlink fails
     */
    public static void buildWithJlink(Path folder) {
        String runningJdk = "Java " + Runtime.version().feature() + " in " + System.getProperty("java.home");
        Optional<ToolProvider> jlink = ToolProvider.findFirst("jlink");
        if (jlink.isEmpty()) {
            throw new BuildException(runningJdk + " has no jlink, which builds the small JDK: install a full JDK");
        }

        List<String> arguments = new ArrayList<>(JLINK_OPTIONS);
        arguments.addAll(List.of("--add-modules", String.join(",", MODULES), "--output", folder.toString()));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status = jlink.get().run(writer, writer, arguments.toArray(String[]::new));

        if (status != 0) {
            String problem = runningJdk + " cannot be reduced with jlink: " + firstError(output.toString());
            throw new BuildException(problem + " (a JDK with the folder jmods can always be used)");
        }
    }

    private static String firstError(String jlinkOutput) {
        return jlinkOutput
                .lines()
                .filter(line -> line.startsWith("Error: "))
                .findFirst()
                .orElse("jlink does not say why");
    }

    /** Returns the operating system and the processor on which the small JDK runs, such as {@code linux-x64}. */
    public static String platform() {
        String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
        return operatingSystem() + "-" + processor;
    }

    private static String operatingSystem() {
        if (Platform.IS_WINDOWS) {
            return "windows";
        }
        return Platform.IS_LINUX ? "linux" : "macos";
    }
}
