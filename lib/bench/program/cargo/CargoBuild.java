package bench.program.cargo;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of running {@code cargo build} on a Rust package or workspace.
 *
 * @param programs  maps each executable that was built to its main source file
 * @param manifests the {@code Cargo.toml} of each package that the build included
 * @param error     the first error; empty if everything was built
 */
public record CargoBuild(Map<Path, Path> programs, Set<Path> manifests, Optional<String> error) {

    /** Builds the other programs if one does not compile. Cargo has had this option since version 1.74. */
    private static final String KEEP_GOING = "--keep-going";

    /** Prints one JSON message per line on stdout, and one line per compiler error on stderr. */
    private static final String MESSAGE_FORMAT = "json-render-diagnostics,json-diagnostic-short";

    /** The start of the JSON message with which Cargo reports a library or an executable that it has built. */
    private static final String ARTIFACT_MESSAGE = "{\"reason\":\"compiler-artifact\"";

    /**
     * The timeout of a build, long enough for a first build with tokio on a small machine. A hanging build must not
     * block a teacher's grading.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Matches {@code error: ...} from Cargo, and {@code src/main.rs:3:5: error[E0425]: ...} from the compiler. */
    private static final Pattern ERROR = Pattern.compile("(\\S+: )?error\\b.*");

    /**
     * Builds the project of this {@code Cargo.toml} into the project's own target folder, as its author would.
     *
     * @param targets options that select what to build, such as {@code --examples}
     */
    public static CargoBuild buildProject(Path manifest, List<String> targets, Context context)
            throws IOException, InterruptedException {
        if (context.onPath("cargo").isEmpty()) {
            return failed("there is no cargo on the PATH");
        }
        try (var _ = context.activities().begin("building with cargo")) {
            Context project = context.in(manifest.getParent());
            CargoBuild build = run(project, Stream.concat(targets.stream(), Stream.of(KEEP_GOING)).toList());
            boolean lacksKeepGoing = build.error.isPresent() && build.error.get().contains(KEEP_GOING);
            return lacksKeepGoing ? run(project, targets) : build;
        }
    }

    private static CargoBuild run(Context project, List<String> options) throws IOException, InterruptedException {
        String cargo = project.onPath("cargo").orElseThrow().toString();
        List<String> command = new ArrayList<>(List.of(cargo, "build", "--workspace"));
        command.addAll(List.of("--color", "never", "--message-format", MESSAGE_FORMAT));
        command.addAll(options);

        Children.Output output = Children.capture(project.process(command), TIMEOUT);
        if (output.status().isEmpty()) {
            return failed("cargo build did not finish within " + TIMEOUT.toMinutes() + " minutes");
        }
        return parse(output.out().lines().toList(), firstError(output));
    }

    /** Returns the first error that Cargo has printed, or empty if Cargo has succeeded. */
    private static Optional<String> firstError(Children.Output output) {
        if (output.isSuccess()) {
            return Optional.empty();
        }
        // Cargo may name a missing crate only on the line below the error, so the two lines are joined.
        String log = output.err().replace("\nsearched package name:", ":");
        Optional<String> error = log.lines().filter(ERROR.asMatchPredicate()).findFirst();
        return Optional.of(error.orElse("cargo exited with status " + output.status().getAsInt()));
    }

    private static CargoBuild parse(List<String> messages, Optional<String> error) {
        Map<Path, Path> programs = new TreeMap<>();
        Set<Path> manifests = new HashSet<>();
        for (String message : messages) {
            if (!message.startsWith(ARTIFACT_MESSAGE)) {
                continue;
            }
            JsonNode artifact = JsonMapper.shared().readTree(message);
            manifests.add(Path.of(artifact.path("manifest_path").asString("")));

            JsonNode executable = artifact.path("executable"); // JSON null for a library
            if (executable.isString()) {
                programs.put(Path.of(executable.asString()), Path.of(artifact.at("/target/src_path").asString()));
            }
        }
        return new CargoBuild(programs, manifests, error);
    }

    private static CargoBuild failed(String error) {
        return new CargoBuild(Map.of(), Set.of(), Optional.of(error));
    }
}
