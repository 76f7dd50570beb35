package bench.base;

/**
 * Receives reports of what the bench is busy with, such as a build, so that a command can tell the user why it takes
 * long. By default, each method ignores its report.
 */
public interface ActivityListener {

    /** Ignores all reports. */
    ActivityListener NONE = new ActivityListener() {};

    /** A reported piece of work. Close it when the work has ended. */
    interface Activity extends AutoCloseable {

        Activity NONE = () -> {};

        @Override
        void close();
    }

    /**
     * Reports that some work begins. It lasts until the caller closes the result.
     *
     * @param activity a description such as "building the program"
     */
    default Activity begin(String activity) {
        return Activity.NONE;
    }

    /**
     * Reports why the current run is taking long. The reason holds until the caller closes the result. Any thread may
     * call this method. Whether an alert comes may depend on the machine's speed, so it must only be shown to the user,
     * and never affect a result.
     */
    default Activity alert(String reason) {
        return Activity.NONE;
    }

    /** Reports a fact about this machine or its caches, for example that some work is needed only once. */
    default void note(String text) {}
}
