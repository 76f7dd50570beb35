package bench.check.raft;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Violation;
import bench.check.raft.ElectionLog.Campaign;
import bench.check.raft.ElectionLog.Deposal;
import bench.check.raft.ElectionLog.Leadership;
import bench.check.raft.ElectionLog.Sent;
import bench.history.Event.Send;

/**
 * Says whether the elections of a run without clients and latency do their job. The deadlines leave room for election
 * timeouts of several seconds.
 */
public record ElectionGrader(ElectionLog log) {

    public static final String ANOMALY = "failed-election";

    public static final Duration TIME_TO_WIN = Duration.ofSeconds(30);
    public static final Duration TIME_TO_LEAD = Duration.ofSeconds(10);
    public static final Duration TIME_TO_STAY = Duration.ofSeconds(20);

    public sealed interface Grade {}

    /** @param fact what has shown it, in a few words */
    public record Holds(String fact) implements Grade {}

    public record Fails(Violation violation) implements Grade {}

    /** A leader and the moment at which it is isolated. */
    public record Isolation(String leader, long term, long nanos) {}

    /** The first node that has won a term. If its votes cannot be read, its heartbeats show that it has. */
    public Optional<String> firstWinner() {
        return firstWin().map(Win::node);
    }

    private record Win(String node, long term, long nanos) {}

    private Optional<Win> firstWin() {
        Stream<Win> byVotes =
                log.campaigns().stream()
                        .filter(each -> each.wonNanos().isPresent())
                        .map(each -> new Win(each.candidate(), each.term, each.wonNanos().getAsLong()));
        Stream<Win> byHeartbeats =
                log.leaderships().stream().map(each -> new Win(each.leader(), each.term, each.first.nanos()));
        return Stream.concat(byVotes, byHeartbeats)
                .min(Comparator.comparingLong(Win::nanos))
                .filter(win -> win.nanos <= TIME_TO_WIN.toNanos());
    }

    /** When the first node has asked for votes. */
    public OptionalLong firstCampaignNanos() {
        return log.campaigns().stream().mapToLong(each -> each.request.nanos()).findFirst();
    }

    public Grade majority() {
        Optional<Win> win = firstWin();
        if (win.isPresent()) {
            return new Holds(
                    "%s in term %d, at %s".formatted(win.get().node, win.get().term, Times.seconds(win.get().nanos)));
        } else if (log.campaigns().isEmpty()) {
            return new Fails(
                    Violation.of(
                            ANOMALY,
                            "No node asks for votes within "
                                    + seconds(TIME_TO_WIN)
                                    + ". Does each start an election timer, and then send request_vote as in maelstrom help raft?"));
        }
        return failsInVain(log.campaigns(), "No candidate gets a majority within " + seconds(TIME_TO_WIN) + ".");
    }

    /** Empty if the winner does not lead. That is no failure, because heartbeats belong to the next stage. */
    public Optional<Holds> heartbeats() {
        return firstLeadership().map(each -> new Holds("from " + Times.seconds(each.first.nanos())));
    }

    private Optional<Leadership> firstLeadership() {
        long deadline = firstWin().orElseThrow().nanos + TIME_TO_LEAD.toNanos();
        return log.leaderships().stream().findFirst().filter(each -> each.first.nanos() <= deadline);
    }

    private long endOfStayNanos() {
        return firstLeadership().orElseThrow().first.nanos() + TIME_TO_STAY.toNanos();
    }

    /** Call this only if there are {@link #heartbeats}. */
    public Grade stability() {
        List<Deposal> deposals =
                log.deposals().stream().filter(each -> each.request().nanos() <= endOfStayNanos()).toList();
        if (deposals.size() < ElectionLog.NEEDLESS_DEPOSALS) {
            return new Holds(
                    (deposals.isEmpty() ? "no election" : Nouns.count(deposals.size(), "more election"))
                            + " in "
                            + seconds(TIME_TO_STAY));
        }
        Deposal typical = Deposal.typicalOf(deposals);
        String claim =
                "No leader stays: %d are deposed within %s, without any fault."
                        .formatted(deposals.size(), seconds(TIME_TO_STAY));
        return fails(List.of(typical.heartbeat()), typical.request(), claim, typical.describe());
    }

    /** Whom to isolate in a second run, which is the same until then. */
    public Isolation isolationAfterStay() {
        long nanos = endOfStayNanos();
        Leadership current =
                log.leaderships().reversed().stream()
                        .filter(each -> each.first.nanos() <= nanos)
                        .findFirst()
                        .orElseThrow();
        return new Isolation(current.leader(), current.term, nanos);
    }

    /** The log must end with the isolation: a node that returns may lawfully depose the new leader. */
    public Grade replacement(Isolation isolation) {
        Optional<Leadership> successor =
                log.leaderships().stream()
                        .filter(each -> each.term > isolation.term && !each.leader().equals(isolation.leader))
                        .findFirst();
        if (successor.isPresent()) {
            return new Holds(
                    "by %s, after %s"
                            .formatted(
                                    successor.get().leader(),
                                    Times.seconds(successor.get().first.nanos() - isolation.nanos)));
        }
        String claim =
                "The leader %s is isolated, but nobody replaces it within %s."
                        .formatted(isolation.leader, seconds(TIME_TO_WIN));
        List<Campaign> campaigns =
                log.campaigns().stream()
                        .filter(each -> each.term > isolation.term && !each.candidate().equals(isolation.leader))
                        .toList();
        if (campaigns.isEmpty()) {
            Leadership isolated = log.leaderships().getLast();
            return fails(
                    isolated.lastHeard(),
                    isolated.last(),
                    claim,
                    "No other node asks for votes. Does a follower's election timer run again after a heartbeat?");
        }
        return campaigns.stream()
                .filter(each -> each.wonNanos().isPresent())
                .findFirst()
                .map(won ->
                        failsIn(
                                won,
                                claim,
                                won.candidate()
                                        + " gets a majority in term "
                                        + won.term
                                        + ", but sends no heartbeat. Does it wait for the vote of every node?"))
                .orElseGet(() -> failsInVain(campaigns, claim));
    }

    /** Shows the first of these campaigns that got an answer. */
    private static Grade failsInVain(List<Campaign> campaigns, String claim) {
        Campaign shown =
                campaigns.stream().filter(each -> !each.answers().isEmpty()).findFirst().orElse(campaigns.getFirst());
        long terms = campaigns.stream().mapToLong(each -> each.term).distinct().count();
        return failsIn(
                shown,
                claim,
                "Nodes ask for votes in %s, and %s."
                        .formatted(
                                Nouns.count(terms, "term"), shown.answers().isEmpty() ? "get no answer" : "win none"));
    }

    private static Grade failsIn(Campaign campaign, String claim, String cause) {
        List<Sent> messages = Stream.concat(Stream.of(campaign.request), campaign.answers().stream()).toList();
        return fails(messages.stream().map(Sent::message).toList(), messages.getLast(), claim, cause);
    }

    /**
     * The claim and its cause share the headline, which is all that stays in sight below a long trace.
     *
     * @param last the message with which the trace ends
     */
    private static Grade fails(List<Send> evidence, Sent last, String claim, String cause) {
        List<Object> messages = List.copyOf(new LinkedHashSet<>(Breaches.concat(evidence, last.message())));
        return new Fails(
                new Violation(ANOMALY, messages, List.of(), _ -> List.of(claim + " " + cause))
                        .at(new Violation.Sending(last.message().id(), last.nanos())));
    }

    private static String seconds(Duration time) {
        return time.toSeconds() + " s";
    }
}
