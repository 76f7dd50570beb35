package bench.program.java;

import module java.base;
import bench.base.Context;

/**
 * A project of Maven or Gradle, which the user must build. Neither JBang nor this bench knows what its build adds to a
 * source file: other classes of its package, libraries, generated code.
 *
 * @param build   the command that builds it
 * @param program what {@code --bin} gets then, relative to the folder
 */
public record MavenOrGradleProject(Path folder, String build, String program) {

    private record Layout(List<String> buildFiles, String build, String program) {}

    /** The first that fits counts. After {@code gradle init}, the top folder has only the settings. */
    private static final List<Layout> LAYOUTS =
            List.of(
                    new Layout(List.of("pom.xml"), "mvn package", "target/NAME.jar"),
                    new Layout(
                            List.of("build.gradle", "build.gradle.kts"),
                            "gradle installDist",
                            "build/install/NAME/bin/NAME"),
                    new Layout(
                            List.of("settings.gradle", "settings.gradle.kts"),
                            "gradle installDist",
                            "NAME/build/install/NAME/bin/NAME"));

    /** The project whose build file is in this very folder. */
    public static Optional<MavenOrGradleProject> in(Path folder) {
        for (Layout layout : LAYOUTS) {
            if (layout.buildFiles.stream().map(folder::resolve).anyMatch(Files::exists)) {
                return Optional.of(new MavenOrGradleProject(folder, layout.build, layout.program));
            }
        }
        return Optional.empty();
    }

    public static Optional<MavenOrGradleProject> around(Path file) {
        return Stream.iterate(file.toAbsolutePath().getParent(), Objects::nonNull, Path::getParent)
                .flatMap(folder -> in(folder).stream())
                .findFirst();
    }

    /** What to type in place of the path of its source file. */
    public String advice(Context context) {
        String shown = context.shown(folder).toString();
        return "It belongs to the project in %s: build that (%s), and give --bin the result, such as %s. "
                        .formatted(shown.isEmpty() ? "this folder" : shown, build, exampleOption(context))
                + "How to add the helper to a project: lib/docs/install.md";
    }

    /** What to type in place of the path of its folder. */
    public String adviceOnFolder(Context context) {
        return "Build the project in it (%s), and give --bin the jar or the start script, such as %s"
                .formatted(build, exampleOption(context));
    }

    private String exampleOption(Context context) {
        return "--bin '" + context.shown(folder).resolve(program) + "'";
    }
}
