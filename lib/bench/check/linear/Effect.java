package bench.check.linear;

/**
 * What one operation does to the state of a sequential object, as far as an {@link OrderSearch} must know. Operations
 * with equal effects are interchangeable.
 */
public interface Effect {

    /** Whether the operation can take effect in this state, and then has the result that its client has seen. */
    boolean canFollow(Object state);

    /** Returns the state after the operation, given a state that it {@linkplain #canFollow can follow}. */
    Object result(Object state);

    /** Whether the operation changes no state at all. False is always right, but makes the search slower. */
    default boolean isRead() {
        return false;
    }

    /** Whether the operation depends on the state. True is always right, but makes the search slower. */
    default boolean isObserver() {
        return true;
    }
}
