package bench.program.cargo;

import module java.base;
import bench.base.Context;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of {@code cargo build} on a package or a workspace.
 *
 * @param programs  the main source file of each executable that was built
 * @param manifests the {@code Cargo.toml} of each package that the build included
 * @param error     the first error; empty if everything was built
 */
public record CargoBuild(Map<Path, Path> programs, Set<Path> manifests, Optional<String> error) {

    /** Builds the other programs if one does not compile. Cargo has this option since version 1.74. */
    private static final String KEEP_GOING = "--keep-going";

    /** Enough for a first build with tokio on a small machine. A build script that hangs must not block a class. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** In the short format, a compiler error begins with its place: {@code src/main.rs:3:5: error[E0425]: …}. */
    private static final Pattern ERROR = Pattern.compile("(\\S+: )?error\\b.*");

    /**
     * Builds the project of this {@code Cargo.toml} into its own target folder, as its author would.
     *
     * @param targets options such as {@code --examples}
     */
    public static CargoBuild of(Path manifest, List<String> targets, Context context)
            throws IOException, InterruptedException {
        if (context.onPath("cargo").isEmpty()) {
            return failed("there is no cargo on the PATH");
        }
        try (var _ = context.activities().begin("building with cargo")) {
            Context project = context.in(manifest.getParent());
            CargoBuild build = run(project, Stream.concat(targets.stream(), Stream.of(KEEP_GOING)).toList());
            return build.error.filter(error -> error.contains(KEEP_GOING)).isPresent() ? run(project, targets) : build;
        }
    }

    private static CargoBuild run(Context project, List<String> options) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                project.onPath("cargo").orElseThrow().toString(),
                                "build",
                                "--workspace",
                                "--color",
                                "never",
                                "--message-format",
                                "json-render-diagnostics,json-diagnostic-short"));
        command.addAll(options);
        try (TemporaryFolder work = TemporaryFolder.create("cargo-")) {
            Path messages = work.path().resolve("messages");
            Path errors = work.path().resolve("errors");
            OptionalInt status =
                    Children.await(
                            Children.start(
                                    project.process(command)
                                            .redirectOutput(messages.toFile())
                                            .redirectError(errors.toFile())),
                            TIMEOUT);
            if (status.isEmpty()) {
                return failed("cargo build did not finish within " + TIMEOUT.toMinutes() + " minutes");
            }
            return parse(
                    Files.readAllLines(messages),
                    status.getAsInt() == 0
                            ? Optional.empty()
                            : firstError(errors)
                                    .or(() -> Optional.of("cargo exited with status " + status.getAsInt())));
        }
    }

    /** Cargo may name a missing crate only on the line below the error. */
    private static Optional<String> firstError(Path log) throws IOException {
        return Files.readString(log)
                .replace("\nsearched package name:", ":")
                .lines()
                .filter(ERROR.asMatchPredicate())
                .findFirst();
    }

    private static CargoBuild parse(List<String> messages, Optional<String> error) {
        Map<Path, Path> programs = new TreeMap<>();
        Set<Path> manifests = new HashSet<>();
        for (String line : messages) {
            if (line.startsWith("{\"reason\":\"compiler-artifact\"")) {
                JsonNode artifact = JsonMapper.shared().readTree(line);
                manifests.add(Path.of(artifact.path("manifest_path").asString("")));
                if (artifact.path("executable").isString()) {
                    programs.put(
                            Path.of(artifact.path("executable").asString()),
                            Path.of(artifact.at("/target/src_path").asString()));
                }
            }
        }
        return new CargoBuild(programs, manifests, error);
    }

    private static CargoBuild failed(String error) {
        return new CargoBuild(Map.of(), Set.of(), Optional.of(error));
    }
}
