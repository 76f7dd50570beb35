package bench.report.explain;

import module java.base;
import tools.jackson.databind.JsonNode;

/** One read or write in the {@code txn} field of a message, such as {@code ["w", 0, 5]}. Key and value are in JSON. */
record TransactionStep(boolean isWrite, String key, String value) {

    static List<TransactionStep> allIn(JsonNode txn) {
        return txn.valueStream().map(TransactionStep::parse).toList();
    }

    private static TransactionStep parse(JsonNode step) {
        boolean isWrite = step.path(0).toString().equals("\"w\"");
        return new TransactionStep(isWrite, step.path(1).toString(), step.path(2).toString());
    }
}
