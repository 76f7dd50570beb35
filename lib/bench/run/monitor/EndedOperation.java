package bench.run.monitor;

import module java.base;
import bench.check.Violation;
import bench.history.Op;

/**
 * A client's operation that has just ended.
 *
 * @param end the entry in the history that ends the operation
 * @param node the node that the client talks to
 * @param requestType the type of the request that has failed; the operation's own name if there is no such request
 */
record EndedOperation(Op end, String node, String requestType) {

    /**
     * Returns the violation that blames a handler for the failure of this operation.
     *
     * @param because the end of the sentence, such as ", because n1 threw NullPointerException"
     */
    Violation failedHandlerViolation(String because) {
        Violation.Proof proof =
                clients -> List.of("The %s of %s failed%s.".formatted(requestType, clients.at(end), because));
        return new Violation("failed-handler", List.of(), List.of(end), proof);
    }
}
