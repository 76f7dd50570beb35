package bench.workload.model;

import module java.base;

/**
 * The plain object that the nodes of a workload must act like, with the requests that compare them. A model is used
 * once. Its requests depend only on the replies, so it can both drive a run and check the history of one.
 */
public interface Model {

    /** Sends every kind of request to every node. The first reply that is not due ends it with an exception. */
    void exercise(QuietClient client);
}
