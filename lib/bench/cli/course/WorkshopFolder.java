package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.base.io.Resource;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.WorkloadPage;
import bench.history.format.Json;
import bench.testkit.ReportOnFailure;
import org.junit.jupiter.api.extension.Extension;

/** Writes the files that a participant's folder lacks: starters, statements, and what Java and its IDEs need. */
public final class WorkshopFolder {

    private static final String TEMPLATES = "bench/cli/course/starters/";
    private static final String MARKER = ".maelstrom-workshop";
    private static final String HELPER = "lib/Maelstrom.java";

    private final Context context;
    private final Path folder;
    private final String extension;
    private int keptFiles;

    private interface FileCreator {
        void create(Path file) throws IOException;
    }

    WorkshopFolder(Context context, Path folder, String extension) {
        this.context = context;
        this.folder = folder.toAbsolutePath();
        this.extension = extension;
    }

    /** Whether {@code init} has made this folder. */
    public static boolean isMarked(Path folder) {
        return Files.exists(folder.resolve(MARKER));
    }

    /** How many files {@link #write} has left alone because they existed. */
    int keptFiles() {
        return keptFiles;
    }

    void write() throws IOException {
        Files.createDirectories(folder);
        addStarters();
        for (Catalogue.Challenge challenge : Catalogue.levels()) {
            Lesson lesson = Lesson.of(challenge.level());
            addText("levels/" + lesson.level() + ".txt", lesson.heading() + "\n\n" + lesson.statement() + "\n");
        }
        String readme = template("readme.md.txt").replace("{extension}", extension);
        if (extension.equals("java")) {
            addJavaFiles();
            readme += "\n" + template("readme_java.md.txt");
        }
        addText("README.md", readme);
        addText(".gitignore", "store/\n.ide/\n.idea/\n.vscode/\n");
        addText(MARKER, "This file marks a folder that maelstrom init has made.\n");
    }

    private void addStarters() throws IOException {
        Path helper = folder.toRealPath().resolve(HELPER);
        // Without this line, an editor takes the six programs for one package that declares everything six times.
        String header = extension.equals("go") ? "//go:build ignore\n\n" : "";
        Set<String> scripts = new HashSet<>();
        for (Catalogue.Challenge challenge : Catalogue.challenges()) {
            if (scripts.add(challenge.script())) {
                WorkloadPage page = WorkloadPage.of(challenge.workload()).orElseThrow();
                add(
                        challenge.script().replace(".java", "." + extension),
                        file -> new NewCommand.Starter(file, page, helper).write(header));
            }
        }
    }

    private void addJavaFiles() throws IOException {
        addCopy(HELPER, context.home().resolve(HELPER));
        addText("tests/BroadcastTest.java", template("BroadcastTest.java.txt"));
        addText(
                ".vscode/settings.json",
                template("vscode_settings.json")
                        .replace("{version}", Integer.toString(Runtime.version().feature()))
                        .replace("{jdk}", Json.write(System.getProperty("java.home"))));
        addText(".editorconfig", template("editorconfig.txt"));
        addText(".idea/modules.xml", template("idea_modules.xml"));
        addText(".idea/workshop.iml", template("idea_workshop.xml"));
        // The IDEs get copies, because the cache deletes a build of the bench when a newer one replaces it.
        Path build = context.installation().build().orElseThrow();
        Path jars = Files.createDirectories(folder.resolve(".ide/jars"));
        for (Path jar :
                Stream.concat(Stream.of(build.resolve("bench.jar")), FileTree.children(build.resolve("lib")))
                        .filter(jar -> !jar.endsWith("helper.jar"))
                        .toList()) {
            Path copy = jars.resolve(jar.getFileName());
            if (Files.notExists(copy) || Files.mismatch(jar, copy) >= 0) { // init renews those of earlier versions
                AtomicFile.write(copy, Files.readAllBytes(jar));
            }
        }
        add(".ide/jars/report-on-failure.jar", WorkshopFolder::writeJUnitSettings);
    }

    /** Lets any JUnit launcher add the trace and the report to a failure. */
    private static void writeJUnitSettings(Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("junit-platform.properties"));
            out.write("junit.jupiter.extensions.autodetection.enabled=true\n".getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("META-INF/services/" + Extension.class.getName()));
            out.write(ReportOnFailure.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String template(String name) {
        return Resource.text(TEMPLATES + name);
    }

    private void addText(String name, String text) throws IOException {
        add(name, file -> AtomicFile.create(file, text));
    }

    private void addCopy(String name, Path source) throws IOException {
        add(name, file -> AtomicFile.write(file, Files.readAllBytes(source)));
    }

    private void add(String name, FileCreator creator) throws IOException {
        Path file = folder.resolve(name);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            keptFiles++;
        } else {
            Files.createDirectories(file.getParent());
            creator.create(file);
        }
    }
}
