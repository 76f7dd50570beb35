package bench.cli.release;

import module java.base;
import bench.base.Version;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.Platform;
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

    /** Matches the paths of the project's own files, relative to the project's folder. */
    private static final Pattern PROJECT_FILES =
            Pattern.compile(
                    // single files at the top, such as echo.java
                    "[^/]+\\.java|README\\.md|devbox\\.json|\\.envrc"
                            // whole folders
                            + "|(\\.ci|\\.github|\\.jbang|tests)/.*"
                            // lib/, without the JDK and the compiled files of an earlier package, which are made again
                            + "|lib/(?!java/|bench/(lib/|[^/]+\\.(jar|so|html)$)).*");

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
        String extension = Platform.IS_WINDOWS ? ".zip" : ".tar.gz";
        Path targetFolder = Files.createDirectories(context().absoluteFolder().resolve(target));
        Path archive = targetFolder.resolve(name + platform + extension);

        try (TemporaryFolder staging = TemporaryFolder.create("package-")) {
            Path root = staging.path().resolve(name);
            assemble(root);

            int status = Platform.IS_WINDOWS ? zip(root, archive) : tar(root, archive);
            if (status != 0) {
                Files.deleteIfExists(archive); // a partial archive would look like a complete one
                throw new IOException("cannot write " + archive);
            }
        }

        context().out().println(archive);
        return ExitCode.OK;
    }

    /** Fills the folder that becomes the top folder of the archive. */
    private void assemble(Path root) throws IOException {
        if (withJava) {
            BundledJdk.link(root.resolve("lib/java"));
        }

        Path build = context().installation().build().orElseThrow();
        Path benchFolder = root.resolve("lib/bench");
        copyMatching(context().home(), root, PROJECT_FILES);
        copyMatching(build, benchFolder, BUILT_JARS);
        Report.writeTemplate(benchFolder);
        addPreloadedLibraries(benchFolder);
    }

    /** Adds the C library that gives a program virtual time, for each processor that this machine can compile for. */
    private void addPreloadedLibraries(Path benchFolder) throws IOException {
        List<String> processors = new ShimBuild(context(), cli.engines.builder().cache()).pack(benchFolder);
        String supported =
                processors.isEmpty()
                        ? "none, because building it needs Linux and a C compiler"
                        : String.join(", ", processors);
        context().err().println("Virtual time for programs without a C compiler: " + supported);
    }

    /** Packs a folder into a zip file with the JDK's jar tool, and returns the tool's exit status. */
    private int zip(Path root, Path archive) {
        String parent = root.getParent().toString();
        String name = root.getFileName().toString();
        String[] arguments = {"--create", "--no-manifest", "--file", archive.toString(), "-C", parent, name};
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        return jar.run(context().out(), context().err(), arguments);
    }

    /** Adds Unix permissions and the link {@code bin} to a folder, packs it with tar, and returns the exit status. */
    private int tar(Path root, Path archive) throws IOException, InterruptedException {
        makeReadableByAll(root);
        Files.createSymbolicLink(root.resolve("bin"), Path.of("lib/bin"));

        String parent = root.getParent().toString();
        String name = root.getFileName().toString();
        ProcessBuilder tar = context().process(List.of("tar", "-czf", archive.toString(), "-C", parent, name));
        return Children.run(tar, context().out()::writeBytes, context().err()::writeBytes);
    }

    /**
     * Lets all users read the files in a folder. The originals may be readable only by their owner, but one person may
     * unpack the archive for many users.
     */
    private static void makeReadableByAll(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                String permissions = Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--";
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
            }
        }
    }

    /**
     * Copies the files whose relative paths match a pattern. From a Git clone, only tracked files are copied, because
     * any other file is somebody's private file.
     */
    private static void copyMatching(Path source, Path destination, Pattern wanted) throws IOException {
        Optional<Set<Path>> tracked = trackedByGit(source);
        List<Path> matching;
        try (Stream<Path> files = Files.walk(source)) {
            matching =
                    files.map(source::relativize)
                            .filter(file -> wanted.matcher(Platform.portable(file)).matches())
                            .filter(file -> Files.isRegularFile(source.resolve(file)))
                            .toList();
        }

        for (Path file : matching) {
            boolean isPrivate = tracked.isPresent() && !tracked.get().contains(file);
            if (!isPrivate) {
                Path copy = destination.resolve(file);
                Files.createDirectories(copy.getParent());
                Files.copy(source.resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Returns the relative paths that Git tracks, or nothing if the folder is not a clone or Git lists no file. */
    private static Optional<Set<Path>> trackedByGit(Path folder) {
        if (Files.notExists(folder.resolve(".git"))) {
            return Optional.empty();
        }
        ProcessBuilder listFiles = new ProcessBuilder("git", "-C", folder.toString(), "ls-files", "-z");
        listFiles.redirectError(ProcessBuilder.Redirect.DISCARD);

        String listing;
        try {
            Process git = Children.start(listFiles);
            listing = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return Optional.empty(); // Git is not installed
        }

        if (listing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Stream.of(listing.split("\0")).map(Path::of).collect(Collectors.toSet()));
    }
}
