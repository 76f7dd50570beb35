package bench.base;

/** The version of this project, and the version of the format of the JSON files that it stores. */
public final class Version {

    /** The number of this release. */
    public static final String PROJECT = "17";

    /**
     * The current format version, which stored JSON objects carry in the field {@value #FIELD}. An object
     * without that field has the oldest format.
     */
    public static final int FILES = 1;

    /** The name of the JSON field that holds the format version. */
    public static final String FIELD = "version";

    private Version() {}

    /** Signals that a file was written by a later release, in a format that this release does not know. */
    public static final class Newer extends IllegalArgumentException {

        private static final String MESSAGE =
                "%s was written by a newer version of maelstrom: it has format %s, and this one knows %s";

        private Newer(Object file, long version) {
            super(MESSAGE.formatted(file, version, FILES));
        }
    }

    /**
     * Checks that this release can read a file.
     *
     * @param file the file's path or name, for the message
     * @param version the format version that the file states, or 0 if it states none
     * @throws Newer if that version is later than {@link #FILES}
     */
    public static void check(Object file, long version) {
        if (version > FILES) {
            throw new Newer(file, version);
        }
    }
}
