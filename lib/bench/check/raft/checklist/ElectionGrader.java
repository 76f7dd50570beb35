package bench.check.raft.checklist;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.raft.Breaches;
import bench.history.Event.Send;

/**
 * Grades the leader election of a Raft that does not serve clients yet, from a run without clients and latency.
 *
 * <p>There are four stages: a candidate gets a majority ({@link #gradeMajority}), it sends heartbeats
 * ({@link #gradeHeartbeats}), it stays the leader ({@link #gradeStability}), and another node takes over when it is
 * isolated ({@link #gradeReplacement}). Grade a stage only if the nodes have passed all earlier stages. The deadlines
 * leave room for election timeouts of several seconds.
 */
public record ElectionGrader(ElectionLog log) {

    public static final String ANOMALY = "failed-election";

    /** How long the nodes may take to elect a leader, from the start of the run or from the isolation of a leader. */
    public static final Duration ELECTION_DEADLINE = Duration.ofSeconds(30);

    /** How long after the first win the first heartbeat may come. */
    public static final Duration FIRST_HEARTBEAT_DEADLINE = Duration.ofSeconds(10);

    /** How long the first leader should stay in office. Deposals count for this long after the first heartbeat. */
    public static final Duration STABILITY_PERIOD = Duration.ofSeconds(20);

    /** The result of one stage. */
    public sealed interface Grade {}

    /** A stage that the nodes pass. The fact shows that in a few words, such as "n1 in term 1, at 2.3 s". */
    public record Holds(String fact) implements Grade {}

    public record Fails(Violation violation) implements Grade {}

    /** A leader, and the moment at which a partition separates it from all other nodes. */
    public record Isolation(String leader, long term, long nanos) {}

    private record Win(String node, long term, long nanos) {}

    /** Returns the first node that has won a term in time. */
    public Optional<String> firstWinner() {
        return firstWin().map(Win::node);
    }

    /** Returns the first win, if it came in time. Heartbeats count too, because the votes may be unreadable. */
    private Optional<Win> firstWin() {
        List<Win> wins = new ArrayList<>();
        for (Campaign campaign : log.campaigns()) {
            if (campaign.isWon()) {
                wins.add(new Win(campaign.candidate(), campaign.term, campaign.wonNanos()));
            }
        }
        for (Leadership leadership : log.leaderships()) {
            wins.add(new Win(leadership.leader(), leadership.term, leadership.startNanos()));
        }
        return wins.stream()
                .filter(win -> win.nanos <= ELECTION_DEADLINE.toNanos())
                .min(Comparator.comparingLong(Win::nanos));
    }

    /** Returns when any node first asked for votes, or empty if none did. */
    public OptionalLong firstCampaignNanos() {
        return log.campaigns().stream().mapToLong(campaign -> campaign.request.nanos()).findFirst();
    }

    /** Grades whether a candidate gets a majority in time. */
    public Grade gradeMajority() {
        Optional<Win> firstWin = firstWin();
        if (firstWin.isPresent()) {
            Win win = firstWin.get();
            return new Holds("%s in term %d, at %s".formatted(win.node, win.term, Times.seconds(win.nanos)));
        }
        if (log.campaigns().isEmpty()) {
            String claim = "No node asks for votes within " + seconds(ELECTION_DEADLINE) + ".";
            String hint = "Does each start an election timer, and then send request_vote as in maelstrom help raft?";
            return new Fails(Violation.of(ANOMALY, claim + " " + hint));
        }
        return failsWithoutWin(
                log.campaigns(), "No candidate gets a majority within " + seconds(ELECTION_DEADLINE) + ".");
    }

    /**
     * Grades whether heartbeats follow the first win in time. Returns empty if not. That is no failure, because the
     * user may not have written heartbeats yet.
     */
    public Optional<Holds> gradeHeartbeats() {
        return firstLeadership().map(leadership -> new Holds("from " + Times.seconds(leadership.startNanos())));
    }

    /** Returns the first leadership, if it began within {@link #FIRST_HEARTBEAT_DEADLINE} of the first win. */
    private Optional<Leadership> firstLeadership() {
        long deadlineNanos = firstWin().orElseThrow().nanos + FIRST_HEARTBEAT_DEADLINE.toNanos();
        return log.leaderships().stream().findFirst().filter(first -> first.startNanos() <= deadlineNanos);
    }

    /** Returns the moment at which {@link #STABILITY_PERIOD} has passed since the first heartbeat. */
    private long stabilityPeriodEndNanos() {
        return firstLeadership().orElseThrow().startNanos() + STABILITY_PERIOD.toNanos();
    }

    /** Grades whether leaders stay in office. Call this only if {@link #gradeHeartbeats} found heartbeats. */
    public Grade gradeStability() {
        List<Deposal> deposals =
                log.deposals().stream()
                        .filter(deposal -> deposal.request().nanos() <= stabilityPeriodEndNanos())
                        .toList();
        if (deposals.size() < ElectionLog.MIN_NEEDLESS_DEPOSALS) {
            String elections = deposals.isEmpty() ? "no election" : Nouns.count(deposals.size(), "more election");
            return new Holds(elections + " in " + seconds(STABILITY_PERIOD));
        }

        Deposal typical = Deposal.firstWithMostCommonCause(deposals);
        String claim =
                "No leader stays: %d are deposed within %s, without any fault."
                        .formatted(deposals.size(), seconds(STABILITY_PERIOD));
        return fails(List.of(typical.heartbeat()), typical.request(), claim, typical.describe());
    }

    /**
     * Returns the node that leads when {@link #STABILITY_PERIOD} is over. A second run, which is identical until then,
     * isolates that node for {@link #gradeReplacement}.
     */
    public Isolation isolationAfterStabilityPeriod() {
        long nanos = stabilityPeriodEndNanos();
        List<Leadership> untilThen =
                log.leaderships().stream().filter(leadership -> leadership.startNanos() <= nanos).toList();
        Leadership current = untilThen.getLast();
        return new Isolation(current.leader(), current.term, nanos);
    }

    /**
     * Grades whether another node takes over from an isolated leader. The log must end when the isolation does, because
     * a node that returns may depose the new leader without breaking any rule.
     */
    public Grade gradeReplacement(Isolation isolation) {
        for (Leadership leadership : log.leaderships()) {
            if (leadership.term > isolation.term && !leadership.leader().equals(isolation.leader)) {
                String delay = Times.seconds(leadership.startNanos() - isolation.nanos);
                return new Holds("by %s, after %s".formatted(leadership.leader(), delay));
            }
        }
        return failsToReplace(isolation);
    }

    /** Explains how far the other nodes got: they did not campaign, did not win, or won but did not lead. */
    private Grade failsToReplace(Isolation isolation) {
        String claim =
                "The leader %s is isolated, but nobody replaces it within %s."
                        .formatted(isolation.leader, seconds(ELECTION_DEADLINE));
        List<Campaign> campaigns =
                log.campaigns().stream()
                        .filter(campaign -> campaign.term > isolation.term)
                        .filter(campaign -> !campaign.candidate().equals(isolation.leader))
                        .toList();
        if (campaigns.isEmpty()) {
            Leadership isolated = log.leaderships().getLast();
            String cause =
                    "No other node asks for votes. Does a follower's election timer run again after a heartbeat?";
            return fails(isolated.lastReceived(), isolated.lastSent(), claim, cause);
        }

        for (Campaign campaign : campaigns) {
            if (campaign.isWon()) {
                String win = campaign.candidate() + " gets a majority in term " + campaign.term;
                String cause = win + ", but sends no heartbeat. Does it wait for the vote of every node?";
                return failsIn(campaign, claim, cause);
            }
        }
        return failsWithoutWin(campaigns, claim);
    }

    /** Returns a failure that shows one of these lost campaigns: the first that got an answer, if any did. */
    private static Grade failsWithoutWin(List<Campaign> campaigns, String claim) {
        Optional<Campaign> answered = campaigns.stream().filter(campaign -> !campaign.answers().isEmpty()).findFirst();
        long terms = campaigns.stream().mapToLong(campaign -> campaign.term).distinct().count();
        String outcome = answered.isPresent() ? "win none" : "get no answer";
        String cause = "Nodes ask for votes in %s, and %s.".formatted(Nouns.count(terms, "term"), outcome);
        return failsIn(answered.orElse(campaigns.getFirst()), claim, cause);
    }

    /** Returns a failure whose trace shows a campaign's request and its answers. */
    private static Grade failsIn(Campaign campaign, String claim, String cause) {
        List<TimedMessage> messages = Stream.concat(Stream.of(campaign.request), campaign.answers().stream()).toList();
        return fails(messages.stream().map(TimedMessage::message).toList(), messages.getLast(), claim, cause);
    }

    /**
     * Returns a failure with the claim and its cause in one line, because only the headline stays in sight below a long
     * trace.
     *
     * @param last the message with which the trace ends
     */
    private static Grade fails(List<Send> evidence, TimedMessage last, String claim, String cause) {
        List<Object> messages = List.copyOf(new LinkedHashSet<>(Breaches.concat(evidence, last.message())));
        Violation violation = new Violation(ANOMALY, messages, List.of(), _ -> List.of(claim + " " + cause));
        return new Fails(violation.at(new Violation.Sending(last.message().id(), last.nanos())));
    }

    private static String seconds(Duration time) {
        return time.toSeconds() + " s";
    }
}
