package bench.cli.release;

import module java.base;
import bench.base.Version;
import bench.base.io.TemporaryFolder;
import bench.cli.Subcommand;
import bench.node.preload.ShimBuild;
import bench.report.html.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom package}: packs the project and the compiled bench into one archive that works offline. */
@Command(
        name = "package",
        description = {
            "Packs the compiled bench, its commands, the helper, the scripts, the tests and the manual.",
            "The archive can be unpacked anywhere and works offline. It needs a JDK unless you use --with-java."
        })
public final class PackageCommand extends Subcommand {

    /** Matches the single files at the top of the project, such as echo.java. */
    private static final String TOP_FILES = "[^/]+\\.java|README\\.md|devbox\\.json|\\.envrc";

    private static final String WHOLE_FOLDERS = "(\\.ci|\\.github|\\.jbang|tests)/.*";

    /** Matches what an earlier package has added below lib/: the JDK and the compiled files. They are made again. */
    private static final String GENERATED_IN_LIB = "java/|bench/(lib/|[^/]+\\.(jar|so|html)$)";

    /** Matches the paths of the project's own files, relative to the project's folder. */
    private static final Pattern PROJECT_FILES =
            Pattern.compile(TOP_FILES + "|" + WHOLE_FOLDERS + "|lib/(?!" + GENERATED_IN_LIB + ").*");

    /** Matches the bench's jar and its libraries, relative to the folder of the bench's build. */
    private static final Pattern BUILT_JARS = Pattern.compile("bench\\.jar|lib/[^/]+\\.jar");

    @Option(
            names = "--to",
            paramLabel = "FOLDER",
            description = "The folder for the archive. Default: the current folder.")
    private Path target = Path.of("");

    @Option(
            names = "--with-java",
            description =
                    "Includes a small JDK, for machines that have none. They must have "
                            + "the same operating system and processor architecture as this one.")
    private boolean withJava;

    @Override
    public Integer call() throws IOException, InterruptedException {
        String name = "gossip-glomers-" + Version.PROJECT;
        String platform = withJava ? "-" + BundledJdk.platform() : "";
        Path targetFolder = Files.createDirectories(context().absoluteFolder().resolve(target));
        Path archive = targetFolder.resolve(name + platform + Archiver.EXTENSION);

        try (TemporaryFolder staging = TemporaryFolder.create("package-")) {
            Path root = staging.path().resolve(name);
            assemble(root);
            new Archiver(context()).pack(root, archive);
        }

        context().out().println(archive);
        return ExitCode.OK;
    }

    /** Fills the folder that becomes the top folder of the archive. */
    private void assemble(Path root) throws IOException {
        if (withJava) {
            BundledJdk.buildWithJlink(root.resolve("lib/java"));
        }

        Path build = context().installation().build().orElseThrow();
        Path benchFolder = root.resolve("lib/bench");
        PublicFiles.copyMatching(context().home(), root, PROJECT_FILES);
        PublicFiles.copyMatching(build, benchFolder, BUILT_JARS);
        Report.writeTemplate(benchFolder);
        addPreloadedLibraries(benchFolder);
    }

    /** Adds the C library that gives a program virtual time, for each processor that this machine can compile for. */
    private void addPreloadedLibraries(Path benchFolder) throws IOException {
        List<String> processors =
                new ShimBuild(context(), cli.engines.builder().cache()).writePrebuiltCopies(benchFolder);
        String supported =
                processors.isEmpty()
                        ? "none, because building it needs Linux and a C compiler"
                        : String.join(", ", processors);
        context().err().println("Virtual time for programs without a C compiler: " + supported);
    }
}
