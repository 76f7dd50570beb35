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

/** {@code maelstrom package}: everything compiled, in one archive that needs no network. */
@Command(
        name = "package",
        description = {
            "Packs the compiled bench, its commands, the helper, the scripts, the tests and the manual.",
            "The archive can be unpacked anywhere and works offline. It needs a JDK unless you use --with-java."
        })
public final class PackageCommand extends Subcommand {

    /** The project's own files. What an earlier packing has added to them is made again. */
    private static final Pattern PARTS =
            Pattern.compile(
                    "[^/]+\\.java|README\\.md|devbox\\.json|\\.envrc|(\\.ci|\\.github|\\.jbang|tests)/.*"
                            + "|lib/(?!java/|bench/(lib/|[^/]+\\.(jar|so|html)$)).*");

    @Option(
            names = "--to",
            paramLabel = "FOLDER",
            description = "The folder for the archive. Default: the current " + "folder.")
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
        Path archive =
                Files.createDirectories(context().absoluteFolder().resolve(target))
                        .resolve(
                                name
                                        + (withJava ? "-" + BundledJdk.platform() : "")
                                        + (Platform.IS_WINDOWS ? ".zip" : ".tar.gz"));
        try (TemporaryFolder temporary = TemporaryFolder.create("package-")) {
            Path work = temporary.path();
            if (withJava) {
                BundledJdk.link(work.resolve(name).resolve("lib/java"));
            }
            Path bench = context().installation().build().orElseThrow();
            copy(context().home(), work.resolve(name), PARTS);
            copy(bench, work.resolve(name).resolve("lib/bench"), Pattern.compile("bench\\.jar|lib/[^/]+\\.jar"));
            Report.writeTemplate(work.resolve(name).resolve("lib/bench"));
            List<String> processors =
                    new ShimBuild(context(), cli.engines.builder().cache())
                            .pack(work.resolve(name).resolve("lib/bench"));
            context()
                    .err()
                    .println(
                            "Virtual time for programs without a C compiler: "
                                    + (processors.isEmpty()
                                            ? "none, because building it needs Linux and a C compiler"
                                            : String.join(", ", processors)));
            if (!(Platform.IS_WINDOWS ? zip(work, name, archive) : tar(work, name, archive))) {
                Files.deleteIfExists(archive); // a part of it looks like the whole
                throw new IOException("cannot write " + archive);
            }
        }
        context().out().println(archive);
        return ExitCode.OK;
    }

    private boolean zip(Path work, String name, Path archive) {
        return ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                context().out(),
                                context().err(),
                                "--create",
                                "--no-manifest",
                                "--file",
                                archive.toString(),
                                "-C",
                                work.toString(),
                                name)
                == 0;
    }

    private boolean tar(Path work, String name, Path archive) throws IOException, InterruptedException {
        openToAll(work.resolve(name));
        Files.createSymbolicLink(work.resolve(name).resolve("bin"), Path.of("lib/bin"));
        ProcessBuilder tar = context().process(List.of("tar", "-czf", archive.toString(), "-C", work.toString(), name));
        return Children.run(tar, context().out()::writeBytes, context().err()::writeBytes) == 0;
    }

    /** One person unpacks it for many, and the files here may be for their owner only. */
    private static void openToAll(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList()) {
                Files.setPosixFilePermissions(
                        file, PosixFilePermissions.fromString(Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }

    /** The files of a clone. Others are somebody's own, and stay at home. Empty if this is no clone. */
    private static Optional<Set<Path>> knownToGit(Path folder) throws IOException {
        if (Files.notExists(folder.resolve(".git"))) {
            return Optional.empty();
        }
        try {
            Process git =
                    Children.start(
                            new ProcessBuilder("git", "-C", folder.toString(), "ls-files", "-z")
                                    .redirectError(ProcessBuilder.Redirect.DISCARD));
            String files = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return files.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Stream.of(files.split("\0")).map(Path::of).collect(Collectors.toSet()));
        } catch (IOException e) {
            return Optional.empty(); // there is no Git here
        }
    }

    private static void copy(Path folder, Path to, Pattern wanted) throws IOException {
        Optional<Set<Path>> known = knownToGit(folder);
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files =
                    all.map(folder::relativize)
                            .filter(file ->
                                    wanted.matcher(Platform.portable(file)).matches()
                                            && Files.isRegularFile(folder.resolve(file))
                                            && known.map(set -> set.contains(file)).orElse(true))
                            .toList();
        }
        for (Path file : files) {
            Files.createDirectories(to.resolve(file).getParent());
            Files.copy(folder.resolve(file), to.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
