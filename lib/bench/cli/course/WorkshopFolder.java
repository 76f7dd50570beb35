package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.base.io.Resource;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.history.format.Json;
import bench.testkit.ReportOnFailure;
import org.junit.jupiter.api.extension.Extension;

/**
 * Fills the folder of a workshop participant, for {@code maelstrom init}. The folder gets a starter (the skeleton of a
 * node) for each challenge, the statement of each level, and for Java the helper library and settings for IDEs.
 *
 * <p>Existing files are left alone, so {@code init} can safely run again. Only the IDEs' copies of the bench's jars are
 * brought up to date.
 */
public final class WorkshopFolder {

    private static final String TEMPLATES = "bench/cli/course/starters/";

    /** The file by which other commands recognize a workshop folder. */
    private static final String MARKER = ".maelstrom-workshop";

    /** The library that the Java starters use. It has this path both in this project and in a workshop folder. */
    private static final String HELPER = "lib/Maelstrom.java";

    private final Context context;
    private final Path folder;

    /** The language of the starters, as a file extension such as {@code py}. */
    private final String extension;

    private int keptFileCount;

    private interface FileCreator {
        void create(Path file) throws IOException;
    }

    WorkshopFolder(Context context, Path folder, String extension) {
        this.context = context;
        this.folder = folder.toAbsolutePath();
        this.extension = extension;
    }

    /** Whether {@code maelstrom init} has created this folder. */
    public static boolean isMarked(Path folder) {
        return Files.exists(folder.resolve(MARKER));
    }

    /** Creates the folder if necessary, and writes the files that it lacks. Returns how many files existed already. */
    int writeMissingFiles() throws IOException {
        Files.createDirectories(folder);
        addStarters();
        addStatements();

        String readme = template("readme.md.txt").replace("{extension}", extension);
        if (extension.equals("java")) {
            addJavaFiles();
            readme += "\n" + template("readme_java.md.txt");
        }
        addText("README.md", readme);
        addText(".gitignore", "store/\n.ide/\n.idea/\n.vscode/\n");
        addText(MARKER, "This file marks a folder that maelstrom init has made.\n");
        return keptFileCount;
    }

    /** Adds one starter for each script. Several challenges share a script, as all those on broadcast do. */
    private void addStarters() throws IOException {
        Path helper = folder.toRealPath().resolve(HELPER);
        String header = extension.equals("go") ? Starter.GO_BUILD_TAG + "\n\n" : "";
        Set<String> scripts = new HashSet<>();
        for (Catalogue.Challenge challenge : Catalogue.challenges()) {
            boolean isNewScript = scripts.add(challenge.script());
            if (isNewScript) {
                WorkloadPage page = WorkloadPage.of(challenge.workload()).orElseThrow();
                String name = challenge.script().replace(".java", "." + extension);
                addIfMissing(name, file -> new Starter(file, page, helper).write(header));
            }
        }
    }

    private void addStatements() throws IOException {
        for (Catalogue.Challenge challenge : Catalogue.levels()) {
            Lesson lesson = Lesson.of(challenge.level());
            addText("levels/" + lesson.level() + ".txt", lesson.heading() + "\n\n" + lesson.statement() + "\n");
        }
    }

    private void addJavaFiles() throws IOException {
        addIfMissing(HELPER, file -> AtomicFile.write(file, Files.readAllBytes(context.home().resolve(HELPER))));
        addText("tests/BroadcastTest.java", template("BroadcastTest.java.txt"));

        addText(".vscode/settings.json", vsCodeSettings());
        addText(".editorconfig", template("editorconfig.txt"));
        addText(".idea/modules.xml", template("idea_modules.xml"));
        addText(".idea/workshop.iml", template("idea_workshop.xml"));

        copyBenchForIdes();
        addIfMissing(".ide/jars/report-on-failure.jar", WorkshopFolder::writeJUnitSettings);
    }

    /**
     * Copies the bench and its libraries into the folder, and replaces copies from earlier versions. The IDEs cannot
     * use the originals, because the cache deletes a build of the bench when a newer build replaces it.
     */
    private void copyBenchForIdes() throws IOException {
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
            deleteOtherVersions(copy);
        }
    }

    /** Deletes the other versions of a library beside this jar. An IDE loads all jars there, and either might win. */
    private static void deleteOtherVersions(Path jar) throws IOException {
        for (Path other : FileTree.children(jar.getParent()).toList()) {
            if (!other.equals(jar) && libraryOf(other).equals(libraryOf(jar))) {
                Files.delete(other);
            }
        }
    }

    /** Returns the name of a jar without its version: {@code jackson-core.jar} for {@code jackson-core-3.3.1.jar}. */
    private static String libraryOf(Path jar) {
        return jar.getFileName().toString().replaceFirst("-\\d.*\\.jar$", ".jar");
    }

    /**
     * Writes a jar that registers {@link ReportOnFailure} with JUnit. With this jar on the class path, any JUnit
     * launcher adds the trace and the report to a failing test.
     */
    private static void writeJUnitSettings(Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("junit-platform.properties"));
            out.write("junit.jupiter.extensions.autodetection.enabled=true\n".getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("META-INF/services/" + Extension.class.getName()));
            out.write(ReportOnFailure.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns settings that point VS Code to the JDK on which the bench runs. */
    private static String vsCodeSettings() {
        return template("vscode_settings.json")
                .replace("{version}", Integer.toString(Runtime.version().feature()))
                .replace("{jdk}", Json.write(System.getProperty("java.home")));
    }

    private static String template(String name) {
        return Resource.text(TEMPLATES + name);
    }

    private void addText(String name, String text) throws IOException {
        addIfMissing(name, file -> AtomicFile.create(file, text));
    }

    /** Creates a file, but leaves alone one that exists, because the user may have edited it. */
    private void addIfMissing(String name, FileCreator creator) throws IOException {
        Path file = folder.resolve(name);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            keptFileCount++;
        } else {
            Files.createDirectories(file.getParent());
            creator.create(file);
        }
    }
}
