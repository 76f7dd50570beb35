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
        return Releases.all().reversed().stream().dropWhile(later -> !later.equals(this))
                .map(release -> release.folder().resolve(name + ".java")).filter(Files::exists).findFirst()
                .orElseThrow();
    }

    @Override
    public String toString() {
        return commit;
    }
}
