import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

import bench.base.Context;
import bench.program.Program;
import bench.program.java.Build;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceFiles;
import bench.run.log.SourceLocation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which source file a frame of a compiled Java program leads to. */
class JvmSourcesTest {

    private static final String IN_APP = "\tat app//org.app.Main.run(Main.java:4)";
    private static final String IN_CORE = "\tat org.core.Main$1.<init>(Main.java:4)";

    private Path folder;

    @BeforeEach
    void createRepository(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        Files.createDirectory(folder.resolve(".git"));
    }

    private Path source(String place, String packageName) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder.resolve(place)).resolve("Main.java"),
                """
                /* in %s, and not in
                package comment; */ package %s;
                class Main {
                    void run() { }
                }
                """
                        .formatted(place, packageName));
    }

    private void compile(Path... sources) throws IOException {
        Scripts.compile(List.of(sources), Files.createDirectories(folder.resolve("app/classes")));
    }

    private List<String> filesOf(Path workingFolder, String... logs) {
        Context context = Contexts.in(workingFolder);
        SourceFiles files =
                SourceFiles.of(
                        new Program.Executable(
                                Build.Jdk.current().java(),
                                List.of("-cp", folder.resolve("app/classes").toString(), "Main")),
                        context);
        return Stream.of(logs)
                .flatMap(log -> files.quoteLoggedStack(SourceLocation.stackIn(log)).stream())
                .map(SourceExcerpt::file)
                .toList();
    }

    @Test
    void thePackageTellsFilesOfOneNameApartInAnyModuleAndFolder() throws IOException {
        compile(source("app/src/org/app", "org.app"), source("core/flat", "org.core"));
        assertEquals(List.of("app/src/org/app/Main.java", "core/flat/Main.java"), filesOf(folder, IN_APP, IN_CORE));
        assertEquals(
                List.of("Main.java", folder.resolve("core/flat/Main.java").toString()),
                filesOf(Files.createDirectory(folder.resolve("elsewhere")), IN_APP, IN_CORE));
    }

    @Test
    void theModuleOfTheClassesComesFirstAndATieShowsNothing() throws IOException {
        compile(source("app/src", "org.app"));
        source("another/src", "org.app");
        assertEquals(List.of("app/src/Main.java"), filesOf(folder, IN_APP));
        Files.move(folder.resolve("app/src"), folder.resolve("moved"));
        assertEquals(List.of(), filesOf(folder, IN_APP));
    }

    @Test
    void aFileOfAnotherPackageOrWithOtherLinesIsNotShown() throws IOException {
        Path own = source("app/src", "org.app");
        compile(own);
        source("src/org/app", "calendar");
        Files.writeString(own, "package org.app;\n\nclass Main {\n\n}\n");
        assertEquals(List.of(), filesOf(folder, IN_APP, "\tat Main.run(Main.java:4)"));
    }

    @Test
    void aNameWithoutItsPackageLeadsToAClassOfTheProgram() throws IOException {
        compile(source("app/src/a", "org.app"));
        source("app/src/b", "calendar");
        assertEquals(List.of("app/src/a/Main.java"), filesOf(folder, "Main.java:4"));
    }
}
