package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.io.Resource;
import bench.course.Catalogue;
import bench.course.Lesson;
import bench.course.WorkloadPage;
import bench.history.format.Json;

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

    /** Without this line, an editor takes the six Go programs for one package that declares everything six times. */
    private static final String GO_HEADER = "//go:build ignore\n\n";

    private final Context context;
    private final Path folder;

    /** The language of the starters, as a file extension such as {@code py}. */
    private final String extension;

    private final MissingFileWriter files;

    WorkshopFolder(Context context, Path folder, String extension) {
        this.context = context;
        this.folder = folder.toAbsolutePath();
        this.extension = extension;
        this.files = new MissingFileWriter(this.folder);
    }

    /** Whether {@code maelstrom init} has created this folder. */
    public static boolean isMarked(Path folder) {
        return Files.exists(folder.resolve(MARKER));
    }

    /** Returns how many files {@link #writeMissingFiles} has left alone because they already existed. */
    int keptFileCount() {
        return files.keptFileCount();
    }

    /** Creates the folder if necessary, and writes the files that it lacks. */
    void writeMissingFiles() throws IOException {
        Files.createDirectories(folder);
        addStarters();
        addStatements();

        String readme = template("readme.md.txt").replace("{extension}", extension);
        if (extension.equals("java")) {
            addJavaFiles();
            readme += "\n" + template("readme_java.md.txt");
        }
        files.addText("README.md", readme);
        files.addText(".gitignore", "store/\n.ide/\n.idea/\n.vscode/\n");
        files.addText(MARKER, "This file marks a folder that maelstrom init has made.\n");
    }

    /** Adds one starter for each script. Several challenges share a script, as all those on broadcast do. */
    private void addStarters() throws IOException {
        Path helper = folder.toRealPath().resolve(HELPER);
        String header = extension.equals("go") ? GO_HEADER : "";
        Set<String> scripts = new HashSet<>();
        for (Catalogue.Challenge challenge : Catalogue.challenges()) {
            boolean isNewScript = scripts.add(challenge.script());
            if (isNewScript) {
                WorkloadPage page = WorkloadPage.of(challenge.workload()).orElseThrow();
                String name = challenge.script().replace(".java", "." + extension);
                files.addIfMissing(name, file -> new NewCommand.Starter(file, page, helper).write(header));
            }
        }
    }

    private void addStatements() throws IOException {
        for (Catalogue.Challenge challenge : Catalogue.levels()) {
            Lesson lesson = Lesson.of(challenge.level());
            files.addText("levels/" + lesson.level() + ".txt", lesson.heading() + "\n\n" + lesson.statement() + "\n");
        }
    }

    private void addJavaFiles() throws IOException {
        files.addCopy(HELPER, context.home().resolve(HELPER));
        files.addText("tests/BroadcastTest.java", template("BroadcastTest.java.txt"));

        files.addText(".vscode/settings.json", vsCodeSettings());
        files.addText(".editorconfig", template("editorconfig.txt"));
        files.addText(".idea/modules.xml", template("idea_modules.xml"));
        files.addText(".idea/workshop.iml", template("idea_workshop.xml"));

        IdeJars.copyBench(context, folder);
        files.addIfMissing(".ide/jars/report-on-failure.jar", IdeJars::writeJUnitSettings);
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
}
