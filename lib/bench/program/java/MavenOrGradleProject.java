package bench.program.java;

import module java.base;
import bench.base.Context;

/**
 * A project of Maven or Gradle, which a source file can belong to. Neither JBang nor this bench knows what its build
 * adds to a file: other classes of its package, libraries, generated code.
 *
 * @param build   the command that builds it
 * @param program what {@code --bin} gets then
 */
public record MavenOrGradleProject(Path folder, String build, String program) {

    private static final Map<String, List<String>> TOOLS = Map.of(
            "pom.xml", List.of("mvn package", "java -jar %starget/NAME.jar"),
            "build.gradle", List.of("gradle installDist", "%sbuild/install/NAME/bin/NAME"),
            "build.gradle.kts", List.of("gradle installDist", "%sbuild/install/NAME/bin/NAME"));

    public static Optional<MavenOrGradleProject> around(Path file) {
        return Stream.iterate(file.toAbsolutePath().getParent(), Objects::nonNull, Path::getParent)
                .flatMap(folder -> TOOLS.entrySet().stream().filter(tool -> Files.exists(folder.resolve(tool.getKey())))
                        .map(tool -> new MavenOrGradleProject(folder, tool.getValue().getFirst(), tool.getValue()
                        .getLast())))
                .findFirst();
    }

    /** What to type in place of the path of its source file. */
    public String advice(Context context) {
        String shown = context.shown(folder).toString();
        return "It belongs to the project in %s: build that (%s), and give --bin the result, such as --bin '%s'. "
                .formatted(shown.isEmpty() ? "this folder" : shown, build,
                        program.formatted(shown.isEmpty() ? "" : shown + "/"))
                + "How to add the helper to a project: lib/docs/install.md";
    }
}
