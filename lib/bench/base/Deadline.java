package bench.base;

/** The end of the time that the user has given to a search. {@link TimeAndChance#deadlineIn} creates one. */
public interface Deadline {

    boolean hasPassed();

    /** Reports work that the search has done, as the processor time that the bench calculates for it. */
    default void countWork(double millis) {}
}
