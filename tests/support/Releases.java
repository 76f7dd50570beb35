import module java.base;

/**
 * What earlier versions offered, in {@code tests/released/COMMIT}: their six scripts, small scripts that use all of the
 * helper, the helper itself if its host was new, and files that their commands stored. Nothing there is ever changed.
 * A script is kept only where it differs from the release before.
 */
final class Releases {

    private static final List<Release> ALL =
            List.of(
                    new Release("8bc5668", 1),
                    new Release("cb090b7", 1),
                    new Release("5dbeb80", 1),
                    new Release("c109773", 1),
                    new Release("e90dc7ce", 1),
                    new Release("da8498a1", 1),
                    new Release("7103c79e", 1),
                    new Release("7b68b538", 1),
                    new Release("d6180f2c", 1),
                    new Release("db319b3d", 2),
                    new Release("ec4c7c62", 3),
                    new Release("f79d5ab8", 4),
                    new Release("61818b76", 4),
                    new Release("3a1580cd", 5));

    private Releases() {}

    /** Oldest first. */
    static List<Release> all() {
        return ALL;
    }

    /** The release of this commit, and all later ones. */
    static List<Release> since(String commit) {
        return ALL.stream().dropWhile(release -> !release.commit().equals(commit)).toList();
    }

    /** The files and folders in a folder, by name; none if there is no such folder. */
    static List<Path> files(Path folder) {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
