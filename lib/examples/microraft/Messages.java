import module java.base;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.microraft.MembershipChangeMode;

/**
 * MicroRaft's messages as records, which the helper sends as JSON. They have the names of the Raft paper, so that
 * {@code --invariants raft} can read them: see {@code maelstrom help raft}.
 *
 * <p>Two numbers are MicroRaft's own, and a reply repeats those of its request. {@code querySeq} counts the rounds of
 * heartbeats that confirm reads, and {@code flowSeq} counts the requests for which the leader awaits a reply.
 */
interface Messages {

    /** Asks whether the sender could win an election in this term. It changes nobody's term. */
    record PreVote(int term, long lastLogIndex, int lastLogTerm) {}
    record PreVoteResult(int term, boolean voteGranted) {}

    /** A node that still hears its leader refuses a sticky request. */
    record RequestVote(int term, long lastLogIndex, int lastLogTerm, boolean sticky) {}
    record RequestVoteResult(int term, boolean voteGranted) {}

    record AppendEntries(int term, long prevLogIndex, int prevLogTerm, long leaderCommit, List<Entry> entries,
                         long querySeq, long flowSeq) {}

    /** After a success, {@code index} is the last entry that matches. After a failure, it is the first one refused. */
    record AppendEntriesResult(int term, boolean success, long index, long querySeq, long flowSeq) {}

    /** The annotation adds the name of the operation's record, as in {@code {"op":"Write","key":0,"value":7}}. */
    record Entry(long index, int term,
                 @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "op") Payload operation) {}

    /** What an entry holds: an operation for the state machine, or one that the library applies itself. */
    sealed interface Payload permits KvStore.Operation, MemberChange {}

    /** Adds or removes a node, and has the members after that. */
    record MemberChange(MembershipChangeMode mode, String node, List<String> members, List<String> voters)
            implements Payload {}

    /** The members as of a snapshot, and the index of the entry that made them so. */
    record MembersView(long index, List<String> members, List<String> voters) {}

    /**
     * Offers a snapshot, or delivers it. The leader first sends no {@code data}, but names the {@code holders} of the
     * snapshot. The follower then sends {@link FetchSnapshot} to one of them.
     */
    record InstallSnapshot(int term, long lastIncludedIndex, int lastIncludedTerm, List<String> holders,
                           MembersView group, Optional<KvStore.Snapshot> data, long querySeq, long flowSeq) {}
    record FetchSnapshot(int term, long snapshotIndex, long querySeq, long flowSeq) {}

    /** A snapshot from a holder that does not lead. In the paper, whoever sends an InstallSnapshot claims to lead. */
    record FollowerSnapshot(InstallSnapshot snapshot) {}
}
