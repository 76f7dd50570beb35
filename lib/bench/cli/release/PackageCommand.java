package bench.cli.release;

import module java.base;
import bench.base.Context;
import bench.base.Version;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.cli.Subcommand;
import bench.cli.print.file.OutputFile;
import bench.launch.AotArchiveBuilder;
import bench.launch.SourceChecksums;
import bench.node.preload.ShimBuild;
import bench.report.html.PageTemplate;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code maelstrom package}: packs the project and the compiled bench into one archive that works offline. */
@Command(
        name = "package",
        description = {
            "Packs the compiled bench, its commands, the helper, the scripts, the tests and the manual.",
            "The archive can be unpacked anywhere and works offline. It needs a JDK unless you use --with-java.",
            "From a clone, it has only what is committed. From an unpacked package, it has only the unchanged files."
        })
public final class PackageCommand extends Subcommand {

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
        Path archive = context().absoluteFolder().resolve(target).resolve(name + platform + Archiver.EXTENSION);
        new OutputFile("--to", archive).check("an archive", Archiver::isArchive);

        try (TemporaryFolder staging = TemporaryFolder.create("package-")) {
            Path root = staging.path().resolve(name);
            new PublicFiles(context()).copyTo(root);

            boolean isCompiled = Files.exists(root.resolve("lib/bench/bench.jar")); // the files are those of a package
            if (!isCompiled) {
                if (!isThisBench(root)) {
                    return packWithBenchIn(root, archive.getParent());
                }
                addThisBench(root.resolve("lib/bench"));
            }
            if (withJava) {
                BundledJdk.buildWithJlink(root.resolve(PublicFiles.JDK_FOLDER));
            }
            PublicFiles.writeList(root);
            new Archiver(context()).pack(root, archive);
        }

        context().out().println(archive);
        return ExitCode.OK;
    }

    /**
     * Whether the running bench was compiled from exactly the sources in this copy of the project. Even a file that Git
     * ignores makes a difference, because a build puts every file of {@code lib/bench} into the jar.
     */
    private boolean isThisBench(Path root) throws IOException {
        if (context().installation().build().isEmpty()) {
            return false; // JBang or an IDE has compiled this bench, so it has no jar
        }
        return SourceChecksums.of(root.resolve("lib")).equals(SourceChecksums.of(context().home().resolve("lib")));
    }

    /**
     * Lets a copy of the project compile its own bench and pack itself, and returns the exit status. That bench must do
     * the packing, because it also makes the report's template and the preloaded libraries from its own resources.
     */
    private int packWithBenchIn(Path root, Path targetFolder) throws IOException, InterruptedException {
        context().err().println("The bench here differs from the files to pack, so the package gets a build of those.");
        PublicFiles.writeList(root); // the copy is no clone

        List<String> command = new ArrayList<>();
        command.addAll(List.of(Platform.launcher(root, "maelstrom").toString(), "package", "--to=" + targetFolder));
        if (withJava) {
            command.add("--with-java");
        }
        String noTraining = " -D" + AotArchiveBuilder.SKIP_PROPERTY + "=true"; // training would outlast the copy
        String javaOptions = context().environment().getOrDefault(Context.JAVA_OPTIONS, "") + noTraining;
        Context sameJava = context().with("JAVA_HOME", System.getProperty("java.home"));
        ProcessBuilder packing = sameJava.with(Context.JAVA_OPTIONS, javaOptions).process(command);
        return Children.run(packing, context().out()::writeBytes, context().err()::writeBytes);
    }

    /** Adds the running bench's jars, and the files that it would otherwise make on first use. */
    private void addThisBench(Path benchFolder) throws IOException {
        PublicFiles.copyMatching(context().installation().build().orElseThrow(), benchFolder, BUILT_JARS);
        PageTemplate.storeIn(benchFolder);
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
