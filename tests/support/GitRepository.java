import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

/** A Git repository that a test makes for itself, so that it depends neither on this clone nor on the user's Git. */
record GitRepository(Path folder) {

    /** Makes a repository without commits in an existing folder. */
    static GitRepository init(Path folder) {
        Shell.assumeThereIs("git");
        GitRepository repository = new GitRepository(folder);
        repository.git("init", "--quiet");
        return repository;
    }

    /** Makes a repository whose only commit has the project as it is now, including any uncommitted changes. */
    static GitRepository ofProject(Path folder) throws IOException {
        Files.createDirectories(folder);
        String copy = "cp -R .ci .github .jbang .envrc *.java devbox.json README.md lib tests \"$0\"";
        Shell.Result copied = Shell.in(Shell.home()).run("", "sh", "-c", copy, folder);
        assertEquals(0, copied.status(), copied::toString);
        GitRepository repository = init(folder);
        repository.commitAll();
        return repository;
    }

    void commitAll() {
        git("add", "--all");
        git("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--quiet", "--message=Test");
    }

    /** Runs Git in this repository, and returns its output. Fails the test if Git fails. */
    String git(Object... arguments) {
        Shell shell = Shell.in(folder).with("GIT_CONFIG_GLOBAL", "/dev/null").with("GIT_CONFIG_NOSYSTEM", 1);
        Shell.Result result = shell.run("", Stream.concat(Stream.of("git"), Stream.of(arguments)).toArray());
        assertEquals(0, result.status(), result::toString);
        return result.out();
    }
}
