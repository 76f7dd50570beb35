import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;

/**
 * A commit whose scripts, commands and stored files must keep working.
 *
 * @param simVersion the latest version of the simulator that it has
 */
record Release(String commit, int simVersion) {

    /** Has only what differs from the release before, and does not exist if nothing does. */
    Path folder() {
        return Shell.home().resolve("tests/released", commit);
    }

    /** One of the six solutions, from the folder of the last release up to this one that changed it. */
    Path script(String name) {
        return Releases.all().reversed().stream()
                .dropWhile(later -> !later.equals(this))
                .map(release -> release.folder().resolve(name + ".java"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
    }

    /** The files of its helper. One with the same host as an older helper is unpacked from Git into this folder. */
    List<Path> helper(Path target) {
        if (Files.exists(folder().resolve("helper"))) {
            return Releases.files(folder().resolve("helper"));
        }
        unpack("lib/Maelstrom*.java", target);
        return Releases.files(target.resolve("lib"));
    }

    /** Copies files of the commit into a folder. Skips the test in a clone that lacks the commit. */
    void unpack(String files, Path target) {
        Shell.assumeThereIs("git", "tar");
        Shell.Result unpacked =
                Shell.in(Shell.home())
                        .run(
                                "",
                                "sh",
                                "-c",
                                "git archive \"$1\" \"$2\" | tar -xf - -C \"$3\"",
                                "sh",
                                commit,
                                files,
                                target);
        assumeTrue(unpacked.status() == 0, "this clone has no commit " + commit);
    }

    @Override
    public String toString() {
        return commit;
    }
}
