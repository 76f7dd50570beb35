package bench.report.explain.trace.choose;

import module java.base;
import bench.history.Op;
import bench.net.Service;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Shape;
import bench.report.explain.trace.timeline.Timeline;

/** Follows the links from a proof to its causes: along operations, along messages, and through the stores. */
public final class CauseFinder {

    /** A run with so few operations has been shrunk, or nearly so: each of them may matter. */
    private static final int FEW_OPERATIONS = 10;

    /** Enough to get from a reply through a leader and its quorum back to the request. */
    static final int MAX_CAUSES = 6;

    private final Timeline timeline;
    private final ProofEvents proof;
    private final Slice slice;
    private final List<MessageEntry> messages;

    CauseFinder(Timeline timeline, ProofEvents proof, Slice slice) {
        this.timeline = timeline;
        this.proof = proof;
        this.slice = slice;
        this.messages = MessageEntry.among(slice.entries).toList();
    }

    /** Adds the last operations of the proof, and the others if they are few. */
    void addOperations() {
        proof.operations.reversed().stream().limit(FEW_OPERATIONS).forEach(this::addOperation);
        List<Op> others = proof.byOperation.keySet().stream().filter(op -> !op.isFinal()).toList();
        if (others.size() <= FEW_OPERATIONS) {
            others.forEach(this::addOperation);
        } else if (!proof.operations.isEmpty() && proof.operations.stream().allMatch(Op::isFinal)) {
            // Final reads alone lead nowhere, so the most troubled operation is a sample.
            Predicate<Entry> isTrouble =
                    entry -> entry.isMishap() || entry.isError() || timeline.calls().interrupted.containsKey(entry);
            others.stream()
                    .filter(op -> op.value() != null)
                    .max(Comparator.comparingLong(op -> proof.byOperation.get(op).stream().filter(isTrouble).count()))
                    .ifPresent(this::addOperation);
        }
    }

    /** Adds what led to the events of the proof, and what the nodes knew there. */
    void addMessages() {
        proof.named.forEach(this::addChain);
        if (!proof.namesMessages()) {
            addLastInputs(proof.lastNode(), proof.last().position());
        }
        MessageEntry.among(proof.named.reversed())
                .filter(it -> it.loss().isPresent())
                .findFirst()
                .ifPresent(this::addNextInputs);
    }

    /** Adds the proof's calls to stores, the writes that all chosen calls have met, and what came in between. */
    void addStoreCalls() {
        MessageEntry.among(proof.named.reversed())
                .filter(Entry::isClientRequest)
                .limit(FEW_OPERATIONS)
                .flatMap(request -> StoreCalls.of(request, messages).stream())
                .flatMap(call -> Stream.concat(Stream.of(call), call.reply().stream()))
                .forEach(slice::addEssential);
        addWrites();
        addInterruptions();
    }

    /** Adds all that an operation has caused, what its node did meanwhile, and how others could have learned of it. */
    private void addOperation(Op operation) {
        proof.byOperation.get(operation).forEach(entry -> slice.add(entry, roleOf(entry)));
        List<Entry> exchange = proof.exchangeOf(operation);
        Entry request = exchange.getFirst();
        if (timeline.calls().interrupted.get(request) instanceof MessageEntry call && call.reply().isPresent()) {
            slice.add(call, Role.CAUSE);
        }
        Map<String, Entry> informedBy = new HashMap<>(Map.of(request.dest, request));
        Set<Shape.Link> links = new HashSet<>();
        for (MessageEntry entry : messages) {
            if (entry.isClientRequest()
                    && entry.dest.equals(request.dest)
                    && entry.position() > request.position()
                    && entry.position() < exchange.getLast().begin.position()) {
                slice.add(entry, Role.CONTEXT);
            }
            Entry source = informedBy.get(entry.src);
            boolean isOfOther = !entry.owner.operation().orElse(operation).equals(operation);
            if (source == null
                    || source.position() > entry.begin.position()
                    || entry.isOfClient()
                    || isOfOther
                    || entry.request.isPresent() && !slice.roles.containsKey(entry.request.get()) && entry.isBare()) {
                continue;
            }
            boolean isMeanwhile = source == request && entry.begin.position() < exchange.getLast().position();
            boolean mayCarry = !proof.namesMessages() || source == request && slice.nodes.contains(entry.dest);
            if (links.add(entry.link()) && mayCarry || isMeanwhile) {
                slice.add(entry, source == request ? roleOf(entry) : Role.CONTEXT);
            }
            if (entry.hasArrived()
                    && !entry.isToService()
                    && informedBy.putIfAbsent(entry.dest, entry) == null
                    && slice.nodes.contains(entry.dest)) {
                for (Entry hop = entry; hop != request; hop = informedBy.get(hop.src)) {
                    slice.add(hop, Role.CAUSE);
                }
            }
        }
    }

    private Role roleOf(Entry entry) {
        boolean isReply = entry instanceof MessageEntry message && message.request.isPresent();
        return entry.isOfClient() || Service.NAMES.contains(entry.dest) || slice.nodes.contains(entry.dest) && !isReply
                ? Role.CAUSE
                : Role.CONTEXT;
    }

    private void addChain(Entry effect) {
        chainOf(effect).forEach(entry -> slice.add(entry, Role.CAUSE));
        slice.add(effect.reply(), Role.CAUSE);
        slice.add(timeline.originOf(effect), Role.CAUSE);
        slice.add(timeline.originOf(effect).flatMap(Entry::reply), Role.CAUSE);
    }

    /** An event, its cause, the cause of that, and so on. A reply that a timer has sent leads to its request. */
    public static List<Entry> chainOf(Entry effect) {
        List<Entry> chain = new ArrayList<>();
        Optional<? extends Entry> next = Optional.of(effect);
        while (next.isPresent() && chain.size() < MAX_CAUSES) {
            Entry entry = next.get();
            chain.add(entry);
            next = entry.cause().isEmpty() && entry instanceof MessageEntry reply ? reply.request : entry.cause();
        }
        return chain;
    }

    /** Adds the last message of each shape that another server has sent to the node of the failure. */
    private void addLastInputs(String node, long before) {
        Set<Shape.Link> links = new HashSet<>();
        for (MessageEntry entry : messages.reversed()) {
            if (entry.dest.equals(node)
                    && !entry.isOfClient()
                    && entry.position() < before
                    && links.add(entry.link())) {
                Stream.of(entry.request, Optional.of(entry), entry.reply())
                        .forEach(each -> slice.add(each, Role.CONTEXT));
            }
        }
    }

    /** Adds the first message of each shape that the sender of a lost one got next, which may be why it gave up. */
    private void addNextInputs(Entry lost) {
        Set<Shape> shapes = new HashSet<>();
        for (MessageEntry entry : messages) {
            if (entry.dest.equals(lost.src)
                    && entry.hasArrived()
                    && !entry.isOfClient()
                    && entry.position() > lost.begin.position()
                    && shapes.add(entry.shape())) {
                slice.add(entry.request, Role.CONTEXT);
                slice.add(entry, Role.CONTEXT);
            }
        }
    }

    /** Adds the last write to each key that a chosen request has used, and the last one that met a conflict. */
    private void addWrites() {
        Set<Entry> visited = new HashSet<>();
        for (MessageEntry call : messages.stream().filter(entry -> slice.has(entry, Role.CAUSE)).toList()) {
            slice.add(call.lastWrite(), Role.CAUSE);
            for (MessageEntry write = call;
                    write.lastWrite().isPresent() && visited.add(write);
                    write = write.lastWrite().get()) {
                if (write.destroys() || chainOf(write).stream().anyMatch(Entry::isError)) {
                    addChain(write);
                    addChain(write.lastWrite().get());
                    break;
                }
            }
        }
    }

    /** Adds the requests that reached a node while it waited for a chosen write to a store. */
    private void addInterruptions() {
        messages.stream()
                .filter(entry ->
                        timeline.calls().interrupted.get(entry) instanceof MessageEntry call
                                && call.isToService()
                                && !call.type().equals("read")
                                && slice.has(call, Role.CAUSE)
                                && !entry.isBare())
                .toList()
                .reversed()
                .stream()
                .limit(MAX_CAUSES)
                .forEach(entry -> slice.add(entry, Role.CAUSE));
    }
}
