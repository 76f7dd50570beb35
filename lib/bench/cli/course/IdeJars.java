package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.testkit.ReportOnFailure;
import org.junit.jupiter.api.extension.Extension;

/** Writes the jars that an IDE needs to compile and run the tests in a workshop folder. */
final class IdeJars {

    private IdeJars() {}

    /**
     * Copies the bench and its libraries into the folder, and replaces copies from earlier versions. The IDEs cannot
     * use the originals, because the cache deletes a build of the bench when a newer build replaces it.
     */
    static void copyBench(Context context, Path folder) throws IOException {
        Path build = context.installation().build().orElseThrow();
        Path target = Files.createDirectories(folder.resolve(".ide/jars"));

        List<Path> jars = new ArrayList<>();
        jars.add(build.resolve("bench.jar"));
        // The compiled helper is left out, because the folder has its source.
        jars.addAll(FileTree.children(build.resolve("lib")).filter(jar -> !jar.endsWith("helper.jar")).toList());

        for (Path jar : jars) {
            Path copy = target.resolve(jar.getFileName());
            // Files.mismatch returns -1 if both files have the same content.
            boolean isMissingOrStale = Files.notExists(copy) || Files.mismatch(jar, copy) >= 0;
            if (isMissingOrStale) {
                AtomicFile.write(copy, Files.readAllBytes(jar));
            }
        }
    }

    /**
     * Writes a jar that registers {@link ReportOnFailure} with JUnit. With this jar on the class path, any JUnit
     * launcher adds the trace and the report to a failing test.
     */
    static void writeJUnitSettings(Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("junit-platform.properties"));
            out.write("junit.jupiter.extensions.autodetection.enabled=true\n".getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("META-INF/services/" + Extension.class.getName()));
            out.write(ReportOnFailure.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }
}
