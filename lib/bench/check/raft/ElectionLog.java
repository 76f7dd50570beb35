package bench.check.raft;

import module java.base;
import bench.history.Event.Send;

/**
 * The course of a run's elections. It blames nobody, because Raft's rules allow any number of them.
 *
 * <p>A node <i>wins</i> a term when the votes of a majority have reached it, and <i>leads</i> the term when it sends
 * {@code append_entries} in it. It is <i>deposed</i> when any node then asks for votes in a later term. Pre-votes are
 * not part of this log.
 */
public final class ElectionLog {

    /** A correct Raft may depose a leader or two while its nodes start. */
    static final int NEEDLESS_DEPOSALS = 3;

    private final List<Campaign> campaigns = new ArrayList<>();
    private final List<Leadership> leaderships = new ArrayList<>();
    private final List<Deposal> deposals = new ArrayList<>();

    /** By candidate. */
    private final Map<String, Campaign> latestCampaigns = new HashMap<>();

    record Sent(Send message, long nanos) {}

    /** One node's attempt to win one term. */
    static final class Campaign {
        final long term;
        final Sent request;
        private final List<Sent> answers = new ArrayList<>();
        private OptionalLong wonNanos = OptionalLong.empty();

        private Campaign(long term, Sent request) {
            this.term = term;
            this.request = request;
        }

        String candidate() {
            return request.message.src();
        }

        /** Votes, refusals and errors. */
        List<Sent> answers() {
            return Collections.unmodifiableList(answers);
        }

        OptionalLong wonNanos() {
            return wonNanos;
        }

        private void answer(Sent answer) {
            if (answers.stream().noneMatch(earlier -> earlier.message.src().equals(answer.message.src()))) {
                answers.add(answer);
            }
        }

        private void win(long nanos) {
            wonNanos = OptionalLong.of(wonNanos.orElse(nanos));
        }
    }

    /** One node's time as the leader. Any {@code append_entries} counts as a heartbeat. */
    static final class Leadership {
        final long term;
        final Sent first;

        /** By follower, the last heartbeat, with the time of its arrival. */
        private final Map<String, Sent> heard = new TreeMap<>();

        private Sent last;
        private long longestGapNanos;

        private Leadership(long term, Sent first) {
            this.term = term;
            this.first = first;
            this.last = first;
        }

        String leader() {
            return first.message.src();
        }

        Sent last() {
            return last;
        }

        List<Send> lastHeard() {
            return heard.values().stream().map(Sent::message).toList();
        }

        private void send(Sent heartbeat) {
            last = heartbeat;
        }

        private void hear(Sent heartbeat) {
            Sent earlier = heard.put(heartbeat.message.dest(), heartbeat);
            if (earlier != null) {
                longestGapNanos = Math.max(longestGapNanos, heartbeat.nanos - earlier.nanos);
            }
        }

        private Deposal deposeBy(Sent request) {
            String candidate = request.message.src();
            Sent heartbeat = heard.getOrDefault(candidate, first);
            long silenceNanos = request.nanos - heartbeat.nanos;
            Cause cause =
                    candidate.equals(leader())
                            ? Cause.LEADER_TIMES_OUT
                            : silenceNanos <= longestGapNanos ? Cause.TIMER_NOT_RESET : Cause.RARE_HEARTBEATS;
            return new Deposal(term, heartbeat.message, request, silenceNanos, cause);
        }
    }

    enum Cause {
        LEADER_TIMES_OUT,
        TIMER_NOT_RESET,
        RARE_HEARTBEATS
    }

    /** @param heartbeat the last that the candidate had heard of this term, or else the first that was sent */
    record Deposal(long term, Send heartbeat, Sent request, long silenceNanos, Cause cause) {

        /** The most frequent cause is the true one: a single deposal may look like another by chance. */
        static Deposal typicalOf(List<Deposal> all) {
            Map<Cause, Long> counts =
                    all.stream().collect(Collectors.groupingBy(Deposal::cause, Collectors.counting()));
            return Collections.max(all, Comparator.comparing(each -> counts.get(each.cause)));
        }

        String describe() {
            long millis = TimeUnit.NANOSECONDS.toMillis(silenceNanos);
            return request.message.src()
                    + " began an election "
                    + switch (cause) {
                        case LEADER_TIMES_OUT -> "while it was the leader. Does a leader ignore its election timer?";
                        case TIMER_NOT_RESET ->
                                "only "
                                        + millis
                                        + " ms after a heartbeat. Does a heartbeat reset the election "
                                        + "timer?";
                        case RARE_HEARTBEATS ->
                                "after "
                                        + millis
                                        + " ms without a heartbeat. Does the leader repeat its "
                                        + "heartbeats well within the election timeout?";
                    };
        }
    }

    List<Campaign> campaigns() {
        return Collections.unmodifiableList(campaigns);
    }

    /** By rising terms. */
    List<Leadership> leaderships() {
        return Collections.unmodifiableList(leaderships);
    }

    List<Deposal> deposals() {
        return Collections.unmodifiableList(deposals);
    }

    /** Present if more leaders were deposed than a run without faults explains: how many, and why. */
    public Optional<String> describeNeedlessElections() {
        return deposals.size() < NEEDLESS_DEPOSALS
                ? Optional.empty()
                : Optional.of(
                        deposals.size()
                                + " leaders were deposed in a run without faults. "
                                + Deposal.typicalOf(deposals).describe());
    }

    void ask(long term, Sent request) {
        String candidate = request.message.src();
        if (campaign(candidate, term).isEmpty()) {
            campaigns.add(new Campaign(term, request));
            latestCampaigns.put(candidate, campaigns.getLast());
        }
        if (leaderships.isEmpty()) {
            return;
        }
        Leadership latest = leaderships.getLast();
        boolean isDeposed = !deposals.isEmpty() && deposals.getLast().term == latest.term;
        if (term > latest.term && !isDeposed) {
            deposals.add(latest.deposeBy(request));
        }
    }

    /** Each node's first message to a candidate counts as its answer, unless that is a request. */
    void answer(Sent answer) {
        Optional.ofNullable(latestCampaigns.get(answer.message.dest())).ifPresent(each -> each.answer(answer));
    }

    void win(String candidate, long term, long nanos) {
        campaign(candidate, term).ifPresent(each -> each.win(nanos));
    }

    void lead(long term, Sent heartbeat) {
        if (leaderships.isEmpty() || term > leaderships.getLast().term) {
            leaderships.add(new Leadership(term, heartbeat));
        }
        leadership(term).ifPresent(each -> each.send(heartbeat));
    }

    /** @param heartbeat with the time of its arrival */
    void hear(long term, Sent heartbeat) {
        leadership(term).ifPresent(each -> each.hear(heartbeat));
    }

    private Optional<Campaign> campaign(String candidate, long term) {
        return Optional.ofNullable(latestCampaigns.get(candidate)).filter(each -> each.term == term);
    }

    private Optional<Leadership> leadership(long term) {
        return Optional.of(leaderships.getLast()).filter(each -> each.term == term);
    }
}
