package bench.report.explain.txn;

import module java.base;
import bench.base.text.Times;
import bench.check.elle.Mop;
import bench.history.Op;
import bench.report.explain.RootCause;
import bench.report.explain.Run;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.VersionTrace.Version;

/**
 * A transaction that did not see what another one wrote to a key, and the message that came too late.
 *
 * @param seen another key, which it read as the other one had written it; null if there is none
 */
record MissedWrite(Op writer, Op reader, Object key, Object seen) {

    /** Finds one among transactions that contradict each other; rather one that was seen in part. */
    static Optional<MissedWrite> among(List<Op> txns) {
        List<MissedWrite> all = txns.stream().filter(Op::isOk).flatMap(writer -> txns.stream()
                .filter(reader -> reader.isOk() && reader != writer)
                .flatMap(reader -> between(writer, reader, txns.size() == 2).stream())).toList();
        return all.stream().filter(MissedWrite::isInPart).findFirst().or(() -> all.stream().findFirst());
    }

    boolean isInPart() {
        return seen != null;
    }

    /** What the two did, if the write was seen in part: only the two writes, and the reads of their keys. */
    List<String> sentences(Run run) {
        Predicate<Mop> matters = step -> step.key().equals(key) || step.key().equals(seen);
        List<Op> both = List.of(writer, reader);
        return List.of(new TxnFormatter(run, both, matters.and(step -> !step.isRead())).sentence(writer, null),
                new TxnFormatter(run, both, matters.and(Mop::isRead)).sentence(reader, key));
    }

    private static Optional<MissedWrite> between(Op writer, Op reader, boolean areAlone) {
        Map<Object, Object> written = new LinkedHashMap<>();
        Mop.all(writer.value()).stream().filter(step -> !step.isRead())
                .forEach(step -> written.put(step.key(), step.value()));
        Map<Object, Object> read = firstReads(reader);
        List<Object> common = written.keySet().stream().filter(read::containsKey).toList();
        Object seen = common.stream().filter(key -> shows(read.get(key), written.get(key))).findFirst().orElse(null);
        List<Object> others = common.stream().filter(key -> !shows(read.get(key), written.get(key))).toList();
        // Another value may be newer, unless the writer had found it, too, or nothing else can be the contradiction.
        return others.stream().filter(key -> isEmpty(read.get(key))
                        || firstReads(writer).containsKey(key) && read.get(key).equals(firstReads(writer).get(key))
                        || areAlone && seen != null && others.size() == 1)
                .findFirst().map(key -> new MissedWrite(writer, reader, key, seen));
    }

    /** What a transaction read of others, by key. */
    private static Map<Object, Object> firstReads(Op txn) {
        Map<Object, Object> reads = new HashMap<>();
        Set<Object> used = new HashSet<>();
        Mop.all(txn.value()).stream().filter(step -> used.add(step.key()) && step.isRead())
                .forEach(step -> reads.put(step.key(), step.value()));
        return reads;
    }

    private static boolean isEmpty(Object read) {
        return read == null || read.equals(List.of());
    }

    private static boolean shows(Object read, Object written) {
        return read instanceof List<?> list ? list.contains(written) : Objects.equals(read, written);
    }

    private Version version(Object ofKey) {
        return Mop.all(writer.value()).stream().filter(step -> !step.isRead() && step.key().equals(ofKey))
                .reduce((_, last) -> last).map(step -> Version.of(ofKey, step.value())).orElseThrow();
    }

    /** The writes that its cause is about. */
    Stream<Version> versions() {
        return (isInPart() ? Stream.of(key, seen) : Stream.of(key)).map(this::version);
    }

    /** Why the reader missed it; empty if the journal does not tell. */
    Optional<RootCause> cause(Run run) {
        String node = run.nodeOf(reader);
        if (node.equals(run.nodeOf(writer))) {
            boolean overlap = run.history.invocationOf(reader).time() < writer.time()
                    && run.history.invocationOf(writer).time() < reader.time();
            return !overlap || !isInPart() ? Optional.empty() : Optional.of(new RootCause(
                    List.of("Both ran on %s at the same time.".formatted(node)), List.of(), "interleaved"));
        }
        Version missed = version(key);
        Optional<Delivery> late = run.copies.first(node, missed);
        if (!isInPart()) {
            return late.filter(copy -> !copy.arrived() || copy.received() > reader.time()).map(copy ->
                    new RootCause(List.of(copy.arrived() ? "%s got %s from %s only at %s (%s).".formatted(node,
                                    missed.describe(), copy.src(), Times.seconds(copy.received()), copy.type())
                            : "%s never got %s: a message from %s at %s (%s) was %s.".formatted(node,
                                    missed.describe(), copy.src(), Times.seconds(copy.sentNanos()), copy.type(),
                                    copy.fate())), List.of(copy.id()), null));
        }
        return run.copies.first(node, version(seen))
                .filter(copy -> copy.arrived() && copy.received() <= reader.time())
                .flatMap(early -> late.map(copy -> inPart(node, early, missed, copy)));
    }

    private RootCause inPart(String node, Delivery early, Version missed, Delivery late) {
        String got = "%s got %s from %s at %s (%s), and ".formatted(node, version(seen).describe(), early.src(),
                Times.seconds(early.received()), early.type());
        return early.id() == late.id()
                ? new RootCause(List.of(got + missed.describe() + " in the same message."), List.of(early.id()),
                        "apply-at-once")
                : new RootCause(List.of(got + (!late.arrived()
                        ? "the message with %s was %s.".formatted(missed.describe(), late.fate())
                        : "%s %sat %s.".formatted(missed.describe(), late.received() > early.received() ? "only " : "",
                                Times.seconds(late.received())))), List.of(late.id(), early.id()), "in-pieces");
    }
}
