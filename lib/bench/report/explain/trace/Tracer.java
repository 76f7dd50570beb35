package bench.report.explain.trace;

import module java.base;
import bench.check.Anomaly;
import bench.finding.Finding;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.explain.trace.Trace.Role;

/** Makes the trace of a finding: it folds the events of its {@link Slice} into steps, and ranks these. */
public final class Tracer {

    /** More than anybody reads. It bounds the work of the replay, and the size of the stored trace. */
    private static final int MAX_STEPS = 200;
    private static final int MAX_UNFOLDED_REPETITIONS = 2;

    /** The JSON of a request and a reply that fit into one row. */
    private static final int MAX_SHORT_EXCHANGE = 80;

    /** Of a longer proof, the first steps yield to the causes of the last ones. */
    private static final int MAX_PROOF_STEPS = 12;

    /** The first step of its shape in the context ranks like a cause that has this many equals before it. */
    private static final int RANKS_PER_ROLE = 4;

    private final Timeline timeline;
    private final Slice slice;
    private final List<Op> proof;
    private final StepText text;
    private final NavigableSet<Long> chosen = new TreeSet<>();
    private final NavigableSet<Long> anchors = new TreeSet<>();

    /** An event with its repetitions. */
    private static final class Fold {
        private final List<Entry> entries = new ArrayList<>();
        private Role role = Role.CONTEXT;
        private boolean hasReply;
        private int rank;

        private Entry first() {
            return entries.getFirst();
        }
    }

    public Tracer(Run run, Finding finding) {
        this.proof = proofOf(run, finding);
        this.timeline = new Timeline(run::replay, new HashSet<>(proof));
        this.slice = new Slice(timeline, finding, proof, Anomaly.named(finding.code()).showsAtEnd());
        this.text = new StepText(run.nodes());
        slice.roles.forEach((entry, role) -> (role.isProof() ? anchors : chosen).add(entry.position));
        chosen.addAll(anchors);
    }

    private static List<Op> proofOf(Run run, Finding finding) {
        return finding.operations().stream().map(run.history.ops()::get).map(run.history::invocationOf).distinct()
                .toList();
    }

    /** By how much the numbers that stores gave to the operations of the proof were below the newest ones. */
    public static long staleShortfall(Run run, Finding finding) {
        List<Op> proof = proofOf(run, finding);
        Timeline timeline = new Timeline(run::replay, new HashSet<>(proof));
        return proof.stream().flatMap(op -> timeline.stores.shortfalls.getOrDefault(op, Map.of()).values().stream())
                .reduce(0L, Long::sum);
    }

    public Trace trace() {
        List<Fold> folds = fold();
        rank(folds);
        folds.sort(Comparator.comparingInt(fold -> fold.role.isProof() ? 0 : fold.rank));
        List<Fold> kept = folds.stream().limit(MAX_STEPS + anchors.size())
                .sorted(Comparator.comparingLong(fold -> fold.first().position)).toList();
        text.nameClients(proof, kept.stream().map(Fold::first).toList());
        return new Trace(kept.stream().map(this::step).toList(), kept.stream().flatMap(this::foldedSteps).toList(),
                timeline.messageCount);
    }

    /** Repetitions are not folded across a client's request or a fault, whose order with them may matter. */
    private List<Fold> fold() {
        List<Fold> folds = new ArrayList<>();
        Map<List<Object>, Fold> open = new HashMap<>();
        Set<Entry> foldedReplies = new HashSet<>();
        long end = slice.roles.containsValue(Role.FAILURE) ? anchors.last() : Long.MAX_VALUE;
        for (Entry entry : slice.entries) {
            Role role = slice.roles.get(entry);
            if (foldedReplies.contains(entry) || role == null && (open.isEmpty() || entry.isOfClient())
                    || role == Role.CONTEXT && entry.position > end) {
                continue;
            }
            if (role != null && (entry.origin == entry || entry.isFault())) {
                open = new HashMap<>();
            }
            boolean hasReply = canFoldReply(entry);
            boolean isToAnybody = entry.loss != null && !slice.nodes.contains(entry.dest);
            List<Object> key = Arrays.asList(entry.src, isToAnybody ? "" : entry.dest, entry.shape(), entry.content(),
                    hasReply ? entry.reply.content() : "", entry.request == null ? "" : entry.request.content(),
                    entry.surprise);
            boolean isRepetition = open.containsKey(key)
                    && (entry.operation == null || entry.operation.equals(open.get(key).first().operation));
            if (role != null && (role.isProof() || !isRepetition)) {
                folds.add(new Fold());
                open.put(key, folds.getLast());
            }
            if (role != null || isRepetition) {
                Fold fold = open.get(key);
                fold.entries.add(entry);
                fold.hasReply = hasReply;
                fold.role = Stream.of(fold.role, role, hasReply ? slice.roles.get(entry.reply) : null)
                        .filter(Objects::nonNull).min(Comparator.naturalOrder()).orElseThrow();
                foldedReplies.add(hasReply ? entry.reply : null);
            }
        }
        return folds;
    }

    /** A reply shares the step of its request if no step comes between them, or if it is prompt and says little. */
    private boolean canFoldReply(Entry request) {
        Entry reply = request.reply;
        if (reply == null || !reply.hasArrived || reply.isLate) {
            return false;
        } else if (request.isToService() || !request.isMessage()) {
            return true;
        }
        boolean isNext = isAnsweredNext(request);
        boolean isPrompt = reply.cause == request;
        return request.isOfClient() ? isNext && isPrompt && (StepText.isBare(request) || StepText.isBare(reply)
                        || request.content().length() + reply.content().length() <= MAX_SHORT_EXCHANGE)
                : isPrompt && (isNext || StepText.isBare(reply));
    }

    private boolean isAnsweredNext(Entry request) {
        return Objects.requireNonNullElse(chosen.higher(request.position), Long.MAX_VALUE) >= request.reply.position;
    }

    /** What is rare tells most. So among steps of one shape, each ranks behind those that are nearer to the proof. */
    private void rank(List<Fold> folds) {
        Map<List<Object>, Integer> counts = new HashMap<>();
        folds.sort(Comparator.<Fold, Role>comparing(fold -> fold.role).thenComparingLong(this::distanceToProof));
        for (Fold fold : folds) {
            Entry first = fold.first();
            int handicap = !fold.role.isProof() ? counts.merge(first.shape(), 1, Integer::sum) - 1
                    : Math.max(0, anchors.tailSet(first.position).size() - MAX_PROOF_STEPS) * RANKS_PER_ROLE;
            fold.rank = fold.role.ordinal() * RANKS_PER_ROLE + handicap
                    - (first.isMishap() && fold.role == Role.CAUSE ? RANKS_PER_ROLE - 1 : 0);
        }
    }

    private long distanceToProof(Fold fold) {
        long position = fold.first().position;
        if (fold.first().end != null && !anchors.subSet(position, fold.first().end.position).isEmpty()) {
            return 0;
        }
        return Stream.of(anchors.floor(position), anchors.ceiling(position)).filter(Objects::nonNull)
                .mapToLong(anchor -> Math.abs(anchor - position)).min().orElseThrow();
    }

    private boolean hasLaterReply(Fold fold) {
        return fold.hasReply && fold.first().isMessage() && !isAnsweredNext(fold.first());
    }

    /** What these change must not appear at the time of the step that they are folded into. */
    private Stream<Trace.Step> foldedSteps(Fold fold) {
        return Stream.concat(Stream.ofNullable(hasLaterReply(fold) ? fold.first().reply : null),
                fold.entries.stream().skip(1).limit(MAX_UNFOLDED_REPETITIONS)).map(entry -> {
                    Fold single = new Fold();
                    single.entries.add(entry);
                    single.role = fold.role.isProof() ? Role.CAUSE : fold.role;
                    single.rank = Math.max(fold.rank, Role.CAUSE.ordinal() * RANKS_PER_ROLE);
                    return step(single);
                });
    }

    private Trace.Step step(Fold fold) {
        Entry first = fold.first();
        List<Long> messages = (fold.hasReply && !hasLaterReply(fold) ? Stream.of(first, first.reply) : Stream.of(first))
                .filter(Entry::isMessage).map(Entry::id).toList();
        return new Trace.Step(first.position, first.nanos, fold.role, fold.rank, text.actors(fold.entries),
                text.what(first), fold.hasReply && first.isMessage() ? StepText.reply(first) : "",
                text.outcome(fold.entries), messages, Optional.empty(), List.of(), Map.of());
    }
}
