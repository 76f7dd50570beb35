package bench.check.raft.checklist;

import module java.base;

/**
 * Records the Raft elections of a run: who campaigned, who led, and how each leader was deposed. It finds no violations
 * itself, because Raft's rules allow any number of elections.
 *
 * <p>A node <i>wins</i> a term when the votes of a majority have reached it, and <i>leads</i> the term when it sends
 * {@code append_entries} in it. It is <i>deposed</i> when any node then asks for votes in a later term. Pre-votes are
 * not part of this log.
 */
public final class ElectionLog {

    /** This many deposals without a fault point to a bug. A correct Raft may depose one or two leaders as it starts. */
    static final int MIN_NEEDLESS_DEPOSALS = 3;

    private final List<Campaign> campaigns = new ArrayList<>();
    private final List<Leadership> leaderships = new ArrayList<>();
    private final List<Deposal> deposals = new ArrayList<>();
    private final Map<String, Campaign> latestCampaignByCandidate = new HashMap<>();

    /** Returns the campaigns in the order in which they began. */
    List<Campaign> campaigns() {
        return Collections.unmodifiableList(campaigns);
    }

    /** Returns the leaderships by rising term. */
    List<Leadership> leaderships() {
        return Collections.unmodifiableList(leaderships);
    }

    List<Deposal> deposals() {
        return Collections.unmodifiableList(deposals);
    }

    /** Returns how many leaders were deposed and why, or empty if that number is normal for a run without faults. */
    public Optional<String> describeNeedlessElections() {
        if (deposals.size() < MIN_NEEDLESS_DEPOSALS) {
            return Optional.empty();
        }
        String cause = Deposal.firstWithMostCommonCause(deposals).describe();
        return Optional.of(deposals.size() + " leaders were deposed in a run without faults. " + cause);
    }

    /** Notes a request for votes, which may begin a campaign, and may depose the latest leader. */
    public void noteVoteRequest(long term, TimedMessage request) {
        String candidate = request.sender();
        if (currentCampaign(candidate, term).isEmpty()) {
            Campaign campaign = new Campaign(term, request);
            campaigns.add(campaign);
            latestCampaignByCandidate.put(candidate, campaign);
        }

        if (leaderships.isEmpty()) {
            return;
        }
        Leadership latest = leaderships.getLast();
        boolean isAlreadyDeposed = !deposals.isEmpty() && deposals.getLast().term() == latest.term;
        if (term > latest.term && !isAlreadyDeposed) {
            deposals.add(latest.deposalBy(request));
        }
    }

    /** Notes any message that is not a Raft request. Each node's first such message to a candidate is its answer. */
    public void notePossibleAnswer(TimedMessage message) {
        Campaign campaign = latestCampaignByCandidate.get(message.receiver());
        if (campaign != null) {
            campaign.noteAnswer(message);
        }
    }

    public void noteMajority(String candidate, long term, long nanos) {
        currentCampaign(candidate, term).ifPresent(campaign -> campaign.noteMajority(nanos));
    }

    public void noteHeartbeatSent(long term, TimedMessage heartbeat) {
        if (leaderships.isEmpty() || term > leaderships.getLast().term) {
            leaderships.add(new Leadership(term, heartbeat));
        }
        Leadership latest = leaderships.getLast();
        if (latest.term == term) {
            latest.noteSent(heartbeat);
        }
    }

    /** Notes that a heartbeat has reached a follower. It must have been {@linkplain #noteHeartbeatSent sent}. */
    public void noteHeartbeatReceived(long term, TimedMessage arrival) {
        Leadership latest = leaderships.getLast();
        if (latest.term == term) {
            latest.noteReceived(arrival);
        }
    }

    /** Returns a candidate's latest campaign, if that is for this term. */
    private Optional<Campaign> currentCampaign(String candidate, long term) {
        return Optional.ofNullable(latestCampaignByCandidate.get(candidate)).filter(campaign -> campaign.term == term);
    }
}
