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
 * A write that a read in the proof of a failure should have seen, but did not.
 *
 * <p>A trace follows such a write through the nodes' messages and fields. The bench does not know their format, so it
 * assumes that a text contains the write if both the key and the value appear in it. For example, the write of 7 to key
 * 2 is found in both {@code {"k":2,"v":7}} and {@code log[2]=7}. An encoded value is therefore overlooked, and an
 * unrelated number can mislead.
 *
 * @param operation the invocation of the write
 * @param access    the key and the value that it wrote
 */
record MissedWrite(Op operation, KeyAccess access) {
    /** Matches a name or a number, such as {@code x}, {@code -3} or {@code 1.5}. */
    private static final Pattern WORD = Pattern.compile("-?\\w+(?:\\.\\d+)?");

    /**
     * Finds a write that an operation of a proof has missed. Later operations are tried first.
     *
     * @param proof the invocations of the proof's operations
     */
    static Optional<MissedWrite> find(Run run, List<Op> proof) {
        List<KeyAccess> allReads = proof.stream().flatMap(op -> readsOf(run, op).stream()).toList();
        for (Op reader : proof.reversed()) {
            List<KeyAccess> reads = readsOf(run, reader);
            if (reads.isEmpty()) {
                continue;
            }

            Optional<MissedWrite> missed =
                    candidates(run, proof, allReads)
                            .filter(write -> !write.operation.equals(reader) && write.isMissedBy(reads))
                            .filter(write -> write.operation.index() < run.history.completionOf(reader).index())
                            .findFirst();
            if (missed.isPresent()) {
                return missed;
            }
        }
        return Optional.empty();
    }

    /** Returns the writes that are known to have taken effect, beginning with the last one that the proof names. */
    private static Stream<MissedWrite> candidates(Run run, List<Op> proof, List<KeyAccess> readsOfProof) {
        Stream<MissedWrite> namedByProof =
                proof.reversed().stream()
                        .flatMap(op -> writesOf(run, op))
                        .filter(write -> write.isAcknowledged(run) || write.isSeenBy(readsOfProof));

        // A proof may consist of two reads of lists that contradict each other. It then names none of the writes.
        List<KeyAccess> listReads = readsOfProof.stream().filter(read -> read.value() instanceof Collection).toList();
        Stream<MissedWrite> seenInLists =
                run.history.invocations().flatMap(op -> writesOf(run, op)).filter(write -> write.isSeenBy(listReads));

        return Stream.concat(namedByProof, seenInLists);
    }

    private static Stream<MissedWrite> writesOf(Run run, Op invocation) {
        return run.accesses.of(invocation).stream()
                .filter(KeyAccess::isWrite)
                .map(access -> new MissedWrite(invocation, access));
    }

    /** Returns what an operation has read. A compare-and-set reads, too, and so does an error such as "no such key". */
    private static List<KeyAccess> readsOf(Run run, Op invocation) {
        Op completion = run.history.completionOf(invocation);
        if (RegisterCall.isNegativeAnswer(completion)) {
            Object nothingFound = null;
            return List.of(read(RegisterCall.of(invocation).key(), nothingFound));
        }
        if (!completion.isOk()) {
            return List.of();
        }
        if (completion.f().equals("cas")) {
            RegisterCall cas = RegisterCall.of(completion);
            return List.of(read(cas.key(), cas.found()));
        }

        // The read of a counter is left out, because a sum does not tell which writes it includes.
        return run.accesses.of(completion).stream()
                .filter(access -> !access.isWrite() && (access.hasKey() || access.value() instanceof Collection))
                .toList();
    }

    private static KeyAccess read(Object key, Object value) {
        return new KeyAccess(key, value, /* isWrite= */ false);
    }

    private boolean isAcknowledged(Run run) {
        return run.history.completionOf(operation).isOk();
    }

    /** Whether one of these reads is of this write's key, but none has seen its value. */
    private boolean isMissedBy(List<KeyAccess> reads) {
        return reads.stream().anyMatch(this::isOfSameKey) && !isSeenBy(reads);
    }

    private boolean isSeenBy(List<KeyAccess> reads) {
        return reads.stream().anyMatch(read -> isOfSameKey(read) && hasWrittenValue(read));
    }

    private boolean isOfSameKey(KeyAccess read) {
        return read.key().equals(access.key());
    }

    private boolean hasWrittenValue(KeyAccess read) {
        return Objects.equals(read.value(), access.value())
                || (read.value() instanceof Collection<?> elements && elements.contains(access.value()));
    }

    /** Whether a text has both the value and the key of this write, each as a word of its own. */
    boolean appearsIn(String text) {
        List<String> words = new ArrayList<>(WORD.matcher(text).results().map(MatchResult::group).toList());
        boolean hasValue = words.remove(String.valueOf(access.value())); // so that one word cannot count as both
        return hasValue && (!access.hasKey() || words.contains(access.key().toString()));
    }

    /**
     * Whether a message's body has this write. The records in a list are searched one by one. Otherwise the key of one
     * record could be paired with the value of another.
     */
    boolean appearsIn(JsonNode json) {
        return appearsIn(textWithoutListedRecords(json))
                || json.valueStream().filter(JsonNode::isContainer).anyMatch(this::appearsIn);
    }

    /** Returns the names and values in some JSON, without the message's type and ids, and without lists of records. */
    private static String textWithoutListedRecords(JsonNode json) {
        if (json.isObject()) {
            return json.propertyStream()
                    .filter(field -> !Header.NAMES.contains(field.getKey()))
                    .map(field -> field.getKey() + " " + textWithoutListedRecords(field.getValue()))
                    .collect(Collectors.joining(" "));
        }
        boolean isListOfRecords = json.valueStream().anyMatch(JsonNode::isContainer);
        return isListOfRecords ? "" : json.toString();
    }

    /** Returns the subject of a sentence about this write, such as {@code The value 7, with key 2,}. */
    String asSubject() {
        String value = "The value " + Json.write(access.value());
        String key = access.hasKey() ? ", with key " + Json.write(access.key()) + "," : "";
        return Printable.text(value + key);
    }
}
