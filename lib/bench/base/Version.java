package bench.base;

/** The version of this project, and that of the files that it stores. */
public final class Version {

    /** Counts the releases: it is one more than the earlier ones in {@code tests/support/Releases.java}. */
    public static final String PROJECT = "15";

    /** What files and lines of JSON name as their {@value #FIELD}. Without one, they are of the oldest shape. */
    public static final int FILES = 1;

    public static final String FIELD = "version";

    private Version() {}

    /** A file that this program is too old for. */
    public static final class Newer extends IllegalArgumentException {

        private Newer(Object file, long version) {
            super(
                    file
                            + " was written by a newer version of maelstrom: it has format "
                            + version
                            + ", and this one knows "
                            + FILES);
        }
    }

    /** Refuses the version that a file or a line names if this program does not know it; 0 stands for none. */
    public static void check(Object file, long version) {
        if (version > FILES) {
            throw new Newer(file, version);
        }
    }
}
