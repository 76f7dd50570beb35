import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Version;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code maelstrom package} packs nothing private. The project here is a tiny one, with a stand-in for its jar. */
@Tag("slow")
@Tag("real")
class PublicFilesTest {

    private static final String NAME = "gossip-glomers-" + Version.PROJECT;
    private static final String PRIVATE = "TOKEN=made-up";
    private static final int REFUSED = 254;

    @TempDir private Path folder;
    private Path project;
    private Path archive;

    @BeforeEach
    void writeProject() throws IOException {
        Shell.assumeThereIs("tar", "gzip");
        project = folder.resolve("project");
        archive = folder.resolve("out/" + NAME + ".tar.gz");
        for (String name : List.of(".envrc", "README.md", "echo.java", "lib/Maelstrom.java", "lib/bench/Bench.java")) {
            write(project.resolve(name), "public");
        }
        write(folder.resolve("build/bench.jar"), "compiled");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private GitRepository commit() {
        GitRepository repository = GitRepository.init(project);
        repository.commitAll();
        return repository;
    }

    private Shell.Result pack(Path home, Shell shell) {
        return MaelstromCommand.runInstalled(home, folder.resolve("build"), shell, "package", "--to", "out");
    }

    private Shell.Result pack(Path home) {
        return pack(home, Shell.in(folder));
    }

    /** Unpacks the archive of a successful command, checks that nothing in it is private, and returns its folder. */
    private Path unpack(Shell.Result packed) throws IOException {
        assertEquals(0, packed.status(), packed::toString);
        Path target = Files.createTempDirectory(folder, "unpacked");
        assertEquals(0, Shell.in(target).run("", "tar", "-xzf", archive).status());
        assertEquals("", Shell.in(target).run("", "grep", "-rl", PRIVATE, ".").out());
        return target.resolve(NAME);
    }

    private Path unpackedPackage() throws IOException {
        commit();
        Path unpacked = unpack(pack(project));
        Files.delete(archive);
        return unpacked;
    }

    private static List<String> leftOut(Shell.Result packed) {
        return packed.err().lines().filter(line -> line.startsWith("Left out: ")).toList();
    }

    private void assertRefused(String reason, Shell.Result packed) {
        assertEquals(REFUSED, packed.status(), packed::toString);
        assertEquals(1, packed.err().lines().count(), packed::toString);
        assertTrue(packed.err().contains(reason), packed::toString);
        assertFalse(Files.exists(archive));
    }

    @Test
    void aCloneGivesItsCommittedContentAndNamesTheRest() throws IOException {
        write(folder.resolve("secret"), PRIVATE);
        Files.createSymbolicLink(project.resolve("lib/link"), folder.resolve("secret"));
        GitRepository repository = commit();
        write(project.resolve(".envrc"), PRIVATE);
        write(project.resolve("lib/staged.txt"), PRIVATE);
        repository.git("add", "lib/staged.txt");
        write(project.resolve("lib/untracked.txt"), PRIVATE);
        Files.delete(project.resolve("echo.java"));
        String statusBefore = repository.git("status", "--porcelain");

        Shell.Result packed = pack(project);

        Path unpacked = unpack(packed);
        assertEquals("public", Files.readString(unpacked.resolve(".envrc")));
        assertEquals("public", Files.readString(unpacked.resolve("echo.java")));
        assertEquals(
                List.of(
                        "Left out: the uncommitted changes to .envrc",
                        "Left out: the uncommitted changes to echo.java",
                        "Left out: lib/staged.txt, which is not committed",
                        "Left out: lib/untracked.txt, which is not committed"),
                leftOut(packed));
        assertEquals(statusBefore, repository.git("status", "--porcelain"));
    }

    /** The committed launcher is a script that shows the files from which it would compile the bench. */
    @Test
    void aFileThatGitIgnoresIsNotCompiledIntoTheBench() throws IOException {
        write(project.resolve(".gitignore"), "*.env");
        Shell.program(project.resolve("lib/bin/maelstrom"), "ls \"${0%/*}/../bench\"");
        commit();
        write(project.resolve("lib/bench/local.env"), PRIVATE);

        assertEquals("Bench.java\n", pack(project).out());
    }

    @Test
    void aCloneIsRefusedIfGitFails() throws IOException {
        commit();
        Path git = Shell.program(folder.resolve("bin/git"), "echo 'fatal: detected dubious ownership' >&2; exit 128");
        assertRefused("dubious ownership", pack(project, Shell.in(folder).with("PATH", git.getParent())));
    }

    @Test
    void aCloneWithoutCommitsIsRefused() {
        GitRepository.init(project);
        assertRefused("Git cannot say what is committed", pack(project));
    }

    @Test
    void aDamagedCloneIsNotTakenForTheRepositoryAroundIt() throws IOException {
        GitRepository.init(folder).commitAll();
        Files.createDirectory(project.resolve(".git"));
        assertRefused("Git cannot say what is committed", pack(project));
    }

    @Test
    void aFolderWithoutGitOrAListIsRefused() {
        assertRefused("has no lib/package.sha256", pack(project));
    }

    @Test
    void aPackageGivesItsUnchangedFiles() throws IOException {
        Path first = unpackedPackage();
        write(first.resolve(".envrc"), PRIVATE);
        write(first.resolve("lib/notes.txt"), PRIVATE);
        Files.delete(first.resolve("echo.java"));

        Shell.Result packed = pack(first);

        Path second = unpack(packed);
        assertEquals(
                List.of("Left out: .envrc, which has changed", "Left out: what is missing here: echo.java"),
                leftOut(packed));
        assertEquals("public", Files.readString(second.resolve("README.md")));
        assertEquals("compiled", Files.readString(second.resolve("lib/bench/bench.jar")));
        assertEquals(List.of(), leftOut(pack(second)), "the new list has exactly the new package's files");
    }

    @Test
    void aPackageWithAnotherJarIsRefused() throws IOException {
        Path unpacked = unpackedPackage();
        write(unpacked.resolve("lib/bench/bench.jar"), PRIVATE);
        assertRefused("bench.jar is changed or missing", pack(unpacked));
    }

    @ParameterizedTest
    @ValueSource(strings = {"my notes", "%s  ../secret", "%s  /secret"})
    void aDamagedListIsRefused(String line) throws IOException {
        write(project.resolve("lib/package.sha256"), line.formatted("0".repeat(64)));
        assertRefused("package.sha256, line 1", pack(project));
    }

    @Test
    void anotherFileWithTheArchivesNameIsKept() throws IOException {
        commit();
        write(archive, "my notes");
        assertEquals(REFUSED, pack(project).status());
        assertEquals("my notes", Files.readString(archive));
    }
}
