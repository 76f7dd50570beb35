package bench.program.java;

import module java.base;
import bench.base.Context;

/**
 * A Maven or Gradle project whose folder or source file the user has given to {@code --bin}. This class writes the
 * advice to build the project first.
 *
 * <p>The bench cannot compile such a source file by itself, and neither can JBang. Neither knows what the project's
 * build adds: other classes of the package, libraries, and generated code.
 *
 * @param buildCommand  the command that builds the project
 * @param resultExample an example of what to give to {@code --bin} after the build, relative to the folder
 */
public record MavenOrGradleProject(Path folder, String buildCommand, String resultExample) {

    /** Returns the project whose build file is directly in this folder. */
    public static Optional<MavenOrGradleProject> in(Path folder) {
        if (hasAny(folder, "pom.xml")) {
            return Optional.of(new MavenOrGradleProject(folder, "mvn package", "target/NAME.jar"));
        }
        if (hasAny(folder, "build.gradle", "build.gradle.kts")) {
            return Optional.of(gradle(folder, "build/install/NAME/bin/NAME"));
        }
        // After gradle init, the top folder has only the settings, and the program is in a subproject.
        if (hasAny(folder, "settings.gradle", "settings.gradle.kts")) {
            return Optional.of(gradle(folder, "NAME/build/install/NAME/bin/NAME"));
        }
        return Optional.empty();
    }

    private static boolean hasAny(Path folder, String... fileNames) {
        return Stream.of(fileNames).map(folder::resolve).anyMatch(Files::exists);
    }

    private static MavenOrGradleProject gradle(Path folder, String startScript) {
        return new MavenOrGradleProject(folder, "gradle installDist", startScript);
    }

    /** Returns the innermost project that contains this file. */
    public static Optional<MavenOrGradleProject> around(Path file) {
        return Stream.iterate(file.toAbsolutePath().getParent(), Objects::nonNull, Path::getParent)
                .flatMap(folder -> in(folder).stream())
                .findFirst();
    }

    /** Returns the advice for a user who has named one of the project's source files. */
    public String advice(Context context) {
        String shown = context.shown(folder).toString();
        String place = shown.isEmpty() ? "this folder" : shown;
        String advice =
                "It belongs to the project in %s: build that (%s), and give --bin the result, such as %s. "
                        + "How to add the helper to a project: lib/docs/install.md";
        return advice.formatted(place, buildCommand, exampleOption(context));
    }

    /** Returns the advice for a user who has named the project's folder. */
    public String adviceOnFolder(Context context) {
        return "Build the project in it (%s), and give --bin the jar or the start script, such as %s"
                .formatted(buildCommand, exampleOption(context));
    }

    private String exampleOption(Context context) {
        return "--bin '" + context.shown(folder).resolve(resultExample) + "'";
    }
}
