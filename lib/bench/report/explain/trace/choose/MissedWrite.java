package bench.report.explain.trace.choose;

import module java.base;
import bench.base.text.Printable;
import bench.check.KeyAccess;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Header;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/**
 * A write that an operation of a proof has not seen. Messages and fields have it where its key and its value stand
 * together, whatever a program calls them. So an encoded value is missed, and an equal number can mislead.
 *
 * @param operation the invocation of the write
 */
record MissedWrite(Op operation, KeyAccess access) {
    private static final Pattern WORD = Pattern.compile("-?\\w+(?:\\.\\d+)?");

    /** @param proof invocations. What the last of them has missed comes first */
    static Optional<MissedWrite> in(Run run, List<Op> proof) {
        List<KeyAccess> allReads = proof.stream().flatMap(op -> readsOf(run, op)).toList();
        // Two lists that contradict each other are a proof without the writes of their elements.
        List<KeyAccess> lists = allReads.stream().filter(read -> read.value() instanceof Collection).toList();
        for (Op reader : proof.reversed()) {
            List<KeyAccess> reads = readsOf(run, reader).toList();
            Stream<MissedWrite> named =
                    proof.reversed().stream()
                            .flatMap(op -> writesOf(run, op))
                            .filter(write ->
                                    run.history.completionOf(write.operation).isOk() || write.isSeenBy(allReads));
            Stream<MissedWrite> listed =
                    run.history.invocations().flatMap(op -> writesOf(run, op)).filter(write -> write.isSeenBy(lists));
            Optional<MissedWrite> missed =
                    reads.isEmpty()
                            ? Optional.empty()
                            : Stream.concat(named, listed)
                                    .filter(write ->
                                            !write.operation.equals(reader)
                                                    && write.isMissedBy(reads)
                                                    && write.operation.index()
                                                            < run.history.completionOf(reader).index())
                                    .findFirst();
            if (missed.isPresent()) {
                return missed;
            }
        }
        return Optional.empty();
    }

    private static Stream<MissedWrite> writesOf(Run run, Op invocation) {
        return run.accesses.of(invocation).stream()
                .filter(KeyAccess::isWrite)
                .map(access -> new MissedWrite(invocation, access));
    }

    /** A compare-and-set reads, too. The sum of a counter does not tell which writes it has. */
    private static Stream<KeyAccess> readsOf(Run run, Op invocation) {
        Op end = run.history.completionOf(invocation);
        if (RegisterCall.isNegativeAnswer(end)) {
            return Stream.of(new KeyAccess(RegisterCall.of(invocation).key(), null, false));
        } else if (!end.isOk()) {
            return Stream.empty();
        } else if (end.f().equals("cas")) {
            return Stream.of(new KeyAccess(RegisterCall.of(end).key(), RegisterCall.of(end).found(), false));
        }
        return run.accesses.of(end).stream()
                .filter(access -> !access.isWrite() && (access.hasKey() || access.value() instanceof Collection));
    }

    private boolean isSeenBy(List<KeyAccess> reads) {
        return reads.stream()
                .filter(read -> read.key().equals(access.key()))
                .map(KeyAccess::value)
                .anyMatch(found ->
                        Objects.equals(found, access.value())
                                || found instanceof Collection<?> all && all.contains(access.value()));
    }

    private boolean isMissedBy(List<KeyAccess> reads) {
        return reads.stream().anyMatch(read -> read.key().equals(access.key())) && !isSeenBy(reads);
    }

    /** Whether a text has the value and the key, each as a word of its own. */
    boolean isIn(String text) {
        List<String> words = new ArrayList<>(WORD.matcher(text).results().map(MatchResult::group).toList());
        return words.remove(String.valueOf(access.value()))
                && (!access.hasKey() || words.contains(access.key().toString()));
    }

    /** The records in a list count one by one, or the key of one would go with the value of another. */
    boolean isIn(JsonNode json) {
        return isIn(withoutListedRecords(json))
                || json.valueStream().filter(JsonNode::isContainer).anyMatch(this::isIn);
    }

    private static String withoutListedRecords(JsonNode json) {
        if (json.isObject()) {
            return json.propertyStream()
                    .filter(field -> !Header.NAMES.contains(field.getKey()))
                    .map(field -> field.getKey() + " " + withoutListedRecords(field.getValue()))
                    .collect(Collectors.joining(" "));
        }
        return json.valueStream().anyMatch(JsonNode::isContainer) ? "" : json.toString();
    }

    /** Such as {@code The value 7, with key 2,}. */
    String asSubject() {
        return Printable.text(
                "The value "
                        + Json.write(access.value())
                        + (access.hasKey() ? ", with key " + Json.write(access.key()) + "," : ""));
    }
}
