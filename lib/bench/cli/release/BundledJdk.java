package bench.cli.release;

import module java.base;
import bench.base.os.Platform;
import bench.program.BuildException;
import java.util.spi.ToolProvider;

/** A Java for machines that have none: a part of the JDK that runs the bench. */
public final class BundledJdk {

    /** The bench needs some of them, the real Maelstrom and scripts others. The last one lets a debugger in. */
    private static final List<String> MODULES =
            List.of("java.se", "jdk.compiler", "jdk.httpserver", "jdk.management", "jdk.unsupported", "jdk.jdwp.agent");

    /**
     * Not compressed, because an archive of it is then smaller, and Java starts faster. The JDK may be modified, for
     * example by a company's certificates, which then travel, too.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "--strip-debug",
                    "--no-header-files",
                    "--no-man-pages",
                    "--compress",
                    "zip-0",
                    "--ignore-modified-runtime");

    private BundledJdk() {}

    /** Makes it in a new folder. */
    public static void link(Path folder) {
        String jdk = "Java " + Runtime.version().feature() + " in " + System.getProperty("java.home");
        ToolProvider jlink =
                ToolProvider.findFirst("jlink")
                        .orElseThrow(() ->
                                new BuildException(
                                        jdk + " has no jlink, which builds the small JDK: install a full JDK"));
        StringWriter said = new StringWriter();
        List<String> words = new ArrayList<>(OPTIONS);
        words.addAll(List.of("--add-modules", String.join(",", MODULES), "--output", folder.toString()));
        PrintWriter out = new PrintWriter(said);
        if (jlink.run(out, out, words.toArray(String[]::new)) != 0) {
            throw new BuildException(
                    jdk
                            + " cannot be reduced with jlink: "
                            + said.toString()
                                    .lines()
                                    .filter(line -> line.startsWith("Error: "))
                                    .findFirst()
                                    .orElse("jlink does not say why")
                            + " (a JDK with the folder jmods can always be used)");
        }
    }

    /** The system and processor that it runs on, such as {@code linux-x64}. */
    public static String platform() {
        String system = Platform.IS_WINDOWS ? "windows" : Platform.IS_LINUX ? "linux" : "macos";
        return system + "-" + (System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64");
    }
}
