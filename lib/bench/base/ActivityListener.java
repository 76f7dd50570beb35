package bench.base;

/** Is told what the bench is busy with, such as a build, so that a command can explain the wait. */
public interface ActivityListener {

    ActivityListener NONE = new ActivityListener() { };

    /** Work that goes on until it is closed. */
    interface Activity extends AutoCloseable {

        @Override
        void close();
    }

    /** @param activity such as "building the program" */
    default Activity begin(String activity) {
        return () -> { };
    }

    /** A fact about this machine or its caches, such as work that is needed only once. */
    default void note(String text) {
    }
}
