package bench.base;

/** Is told what the bench is busy with, such as a build, so that a command can explain the wait. */
public interface ActivityListener {

    ActivityListener NONE = new ActivityListener() {};

    /** Work that goes on until it is closed. */
    interface Activity extends AutoCloseable {

        Activity NONE = () -> {};

        @Override
        void close();
    }

    /** @param activity such as "building the program" */
    default Activity begin(String activity) {
        return Activity.NONE;
    }

    /**
     * Says why the current run takes long, until the result is closed. Any thread may call it. It is only for people:
     * whether it comes may depend on the machine's speed.
     */
    default Activity alert(String reason) {
        return Activity.NONE;
    }

    /** A fact about this machine or its caches, such as work that is needed only once. */
    default void note(String text) {}
}
