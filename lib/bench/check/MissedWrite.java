package bench.check;

import module java.base;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;

/**
 * A write that has taken effect, and that somebody should have seen, but did not. A checker names it in its {@link
 * Violation}, and the report then follows it through the nodes' messages and fields.
 *
 * @param operation the invocation or the completion of the write
 * @param access    the key and the value that it wrote
 */
public record MissedWrite(Op operation, KeyAccess access, Reader reader) {

    /** Who has missed the write. */
    public sealed interface Reader {}

    /** One operation of a client, by its invocation or its completion. */
    public record Read(Op operation) implements Reader {}

    /** A node that still lacks the write when the run ends. */
    public record Replica(String node) implements Reader {}

    /** No read has ever returned the write. */
    public record Everybody() implements Reader {}

    public static MissedWrite neverRead(Op write, Object key, Object value) {
        return new MissedWrite(write, KeyAccess.write(key, value), new Everybody());
    }

    /** Returns the last addition of an element that a read of a set lacks. Empty if no client has added it. */
    public static Optional<MissedWrite> ofElement(History history, Object element, Op read) {
        List<Op> additions =
                history.invocations().filter(op -> op.value() != null && op.value().equals(element)).toList();
        if (additions.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new MissedWrite(additions.getLast(), KeyAccess.ofElement(element), new Read(read)));
    }

    /**
     * Finds a write that an operation of a proof has missed, for a checker whose proof is a contradiction among several
     * operations, such as a cycle. Later operations are tried first.
     */
    public static Optional<MissedWrite> inProof(History history, KeyAccess.Reader accesses, List<Op> proof) {
        List<Op> invocations = proof.stream().map(history::invocationOf).distinct().toList();
        List<KeyAccess> allReads =
                invocations.stream().flatMap(op -> readsOf(history.completionOf(op), accesses).stream()).toList();

        // A proof may consist of two reads of lists that contradict each other. It then names none of the writes.
        List<KeyAccess> listReads = allReads.stream().filter(read -> read.value() instanceof Collection).toList();
        List<Op> otherWriters = listReads.isEmpty() ? List.of() : history.invocations().toList();

        for (Op reader : invocations.reversed()) {
            Op end = history.completionOf(reader);
            List<KeyAccess> reads = readsOf(end, accesses);
            if (reads.isEmpty()) {
                continue;
            }
            Stream<MissedWrite> namedByProof =
                    writesOf(invocations.reversed(), accesses, end)
                            .filter(write -> history.completionOf(write.operation).isOk() || write.isSeenBy(allReads));
            Stream<MissedWrite> seenInLists =
                    writesOf(otherWriters, accesses, end).filter(write -> write.isSeenBy(listReads));
            Optional<MissedWrite> missed =
                    Stream.concat(namedByProof, seenInLists)
                            .filter(write -> !write.operation.equals(reader) && write.operation.index() < end.index())
                            .filter(write -> reads.stream().anyMatch(write::isOfSameKey) && !write.isSeenBy(reads))
                            .findFirst();
            if (missed.isPresent()) {
                return missed;
            }
        }
        return Optional.empty();
    }

    /** Returns the writes of some invocations, as candidates for what a read has missed. */
    private static Stream<MissedWrite> writesOf(List<Op> invocations, KeyAccess.Reader accesses, Op read) {
        return invocations.stream()
                .flatMap(invocation ->
                        accesses.of(invocation).stream()
                                .filter(KeyAccess::isWrite)
                                .map(access -> new MissedWrite(invocation, access, new Read(read))));
    }

    /** Returns what an operation has read. A compare-and-set reads, too, and so does an error such as "no such key". */
    private static List<KeyAccess> readsOf(Op completion, KeyAccess.Reader accesses) {
        if (RegisterCall.isNegativeAnswer(completion)) {
            return List.of(KeyAccess.read(RegisterCall.of(completion).key(), null));
        }
        if (!completion.isOk()) {
            return List.of();
        }
        if (completion.f().equals("cas")) {
            RegisterCall cas = RegisterCall.of(completion);
            return List.of(KeyAccess.read(cas.key(), cas.found()));
        }
        return accesses.of(completion).stream().filter(access -> !access.isWrite()).toList();
    }

    private boolean isSeenBy(List<KeyAccess> reads) {
        return reads.stream().anyMatch(read -> isOfSameKey(read) && hasWrittenValue(read));
    }

    private boolean isOfSameKey(KeyAccess read) {
        return Objects.equals(read.key(), access.key());
    }

    private boolean hasWrittenValue(KeyAccess read) {
        return Objects.equals(read.value(), access.value())
                || (read.value() instanceof Collection<?> elements && elements.contains(access.value()));
    }
}
