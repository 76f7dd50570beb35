package bench.report.explain.trace;

import module java.base;
import bench.check.raft.RaftTable;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The steps of a run up to a finding, or of a scenario that passes, in the order of the journal.
 *
 * @param messageCount how many messages the whole run has
 * @param extent       null in the traces of earlier versions, which are selections
 * @param listing      the text of the lines that the steps name, and of those next to them, by file and line
 * @param clients      what the steps call the client of each operation, by the index of its invocation
 * @param coverage     which lines were recorded
 * @param trail        empty unless the steps follow a write that the failing operation has missed
 * @param raft         with {@code --invariants raft}, the state of the nodes after each step
 * @param crashStep    if the finding is a {@link Crash}, the index of the step in which that happened
 */
public record Trace(
        List<Step> steps,
        long messageCount,
        Extent extent,
        List<Code> listing,
        Map<Integer, String> clients,
        Coverage coverage,
        Optional<Trail> trail,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RaftTable> raft,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalInt crashStep) {
    public static final Trace NONE = new Trace(List.of(), 0, Extent.SELECTION, List.of(), Map.of(), Coverage.SENDS);

    /** The most steps of a {@link Extent#WHOLE} trace. Enough for a few operations of a quorum protocol. */
    public static final int MAX_WHOLE_STEPS = 80;

    public Trace {
        extent = Objects.requireNonNullElse(extent, Extent.SELECTION);
        listing = Objects.requireNonNullElse(listing, List.of());
        clients = Objects.requireNonNullElse(clients, Map.of());
        coverage = Objects.requireNonNullElse(coverage, Coverage.SENDS);
        trail = Objects.requireNonNullElse(trail, Optional.empty());
        raft = Objects.requireNonNullElse(raft, List.of());
        crashStep = Objects.requireNonNullElse(crashStep, OptionalInt.empty());
    }

    public Trace(
            List<Step> steps,
            long messageCount,
            Extent extent,
            List<Code> listing,
            Map<Integer, String> clients,
            Coverage coverage) {
        this(steps, messageCount, extent, listing, clients, coverage, Optional.empty(), List.of(), OptionalInt.empty());
    }

    Trace with(List<RaftTable> tables) {
        return new Trace(steps, messageCount, extent, listing, clients, coverage, trail, tables, crashStep);
    }

    /**
     * @param beginNanos when the write was requested
     * @param sentences  in which steps its value was stored and lost; none if the steps are few, or have no fields
     */
    public record Trail(long beginNanos, List<String> sentences) {}

    /** Which lines of a program its language lets a replay record. */
    public enum Coverage {
        /** Those that send a message, and their callers. */
        SENDS,
        /** All that are executed. */
        EXECUTED,
        /** All that an ordinary Java program executes, also in its loop over stdin. */
        WITH_READ_LOOP
    }

    /** What kind of event a step shows. */
    public enum Kind {
        /** Init, or what the workload sends before its first operation. */
        SETUP,
        /** Any other message. All steps that earlier versions have stored count as this. */
        MESSAGE,
        /** A handler, a timer or a thread runs, waits, or is held up. */
        TASK,
        /** A task begins a wait that can only end by a timeout, because the others wait for it. */
        DEADLOCK,
        LOG,
        /** A fault, a restart or a crash. */
        FAULT,
        /** An operation whose messages do not show how it ended. */
        OPERATION,
        /** Many operations in a row that take the same steps as earlier ones. Its messages are their requests. */
        SERIES,
        /** Many messages and timers that only repeat earlier ones, apart from counters and timestamps. */
        PERIODIC
    }

    /** How much of its run a trace has. */
    public enum Extent {
        /** Every event, in few enough steps to show them all. */
        WHOLE,
        /** The events of a run with few operations, but in too many steps for a screen. */
        LONG,
        /** The events of a large run that are linked to the proof. */
        SELECTION
    }

    /** What a step means for the finding. */
    public enum Role {
        /** Here it shows that something is wrong. */
        FAILURE,
        /** The checker has named it. */
        PROOF,
        /** It led to a step of the proof, or followed from one. */
        CAUSE,
        /** It could have had an influence. */
        CONTEXT;

        public boolean isProof() {
            return this == FAILURE || this == PROOF;
        }
    }

    /**
     * A line of the program, with its indentation.
     *
     * @param outline present if Go's parser has read its file when the trace was recorded
     */
    public record Code(
            String file,
            int line,
            String text,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LineOutline> outline) {

        public Code {
            outline = Objects.requireNonNullElse(outline, Optional.empty());
        }

        public Code(String file, int line, String text) {
            this(file, line, text, Optional.empty());
        }
    }

    /** The scale of a step's importance. Steps with a higher rank are left out first if there is no room for all. */
    public static final class Rank {
        /** The first step of its shape in the context ranks like a cause that has this many equals before it. */
        public static final int PER_ROLE = 4;

        /** That of a step which the sentences of a {@link Trail} name. */
        public static final int TRAIL = of(Role.PROOF) - 1;

        /** A trace needs its steps up to this rank, which is that of the nearest fault. */
        public static final int ESSENTIAL = of(Role.PROOF) + 1;

        private Rank() {}

        /** That of an ordinary step with this role. */
        public static int of(Role role) {
            return role.ordinal() * PER_ROLE;
        }
    }

    /**
     * One event, with its reply and its repetitions if these are folded into it. A message stands where it arrived, or
     * where it was lost. In a stored trace, the fields of its parts are those of the step.
     *
     * @param rank see {@link Rank}
     * @param flow empty in the traces of releases up to 11, which have only the actors and the outcome
     */
    public record Step(
            @JsonUnwrapped Place place,
            Kind kind,
            Role role,
            int rank,
            @JsonUnwrapped Wording wording,
            @JsonUnwrapped Execution execution,
            Optional<Flow> flow) {

        public Step {
            kind = Objects.requireNonNullElse(kind, Kind.MESSAGE);
            flow = Objects.requireNonNullElse(flow, Optional.empty());
        }

        /** The lines that a table names beside it. */
        public Stream<Frame> namedLines() {
            return Stream.concat(
                    execution.changes.stream().map(execution.changedAt::get).filter(Objects::nonNull),
                    execution.source.stream().map(SourceExcerpt::frame));
        }

        /** The lines that it names or has executed. */
        public Stream<Frame> allLines() {
            return Stream.concat(namedLines(), execution.lines.stream());
        }
    }

    /**
     * Where a step is in the journal.
     *
     * @param position the number of the event, from 0. A timer or a stall has that of the next event
     * @param node     the node at which a timer or a stall happened; empty for events of the journal
     * @param messages the number of its message, and that of a folded reply
     */
    public record Place(long position, long nanos, String node, List<Long> messages) {

        public Place {
            node = Objects.requireNonNullElse(node, "");
        }
    }

    /**
     * What a step says.
     *
     * @param actors  the parties of its flow, such as {@code n0 → lin-kv}; empty for the nemesis
     * @param reply   empty unless it is folded into this step
     * @param outcome the remarks of its flow, such as {@code dropped by the partition}; may be empty
     */
    public record Wording(String actors, String text, String reply, String outcome) {}

    /**
     * What the program did in a step, as far as a replay has recorded it.
     *
     * @param source    its most telling line
     * @param changes   of the fields and files of nodes, such as {@code n1.seen: +7}
     * @param changedAt the line that made each change
     * @param lines     all lines that it executed
     * @param fields    by node and name, all fields of the nodes that took part, after the step
     */
    public record Execution(
            Optional<SourceExcerpt> source,
            List<String> changes,
            Map<String, Frame> changedAt,
            List<Frame> lines,
            Map<String, Map<String, String>> fields) {

        public Execution {
            changedAt = Objects.requireNonNullElse(changedAt, Map.of());
            lines = Objects.requireNonNullElse(lines, List.of());
        }
    }

    /** Whether its trail says in which steps a missed write was stored. */
    public boolean namesStoringSteps() {
        return trail.isPresent() && !trail.get().sentences.isEmpty();
    }

    /** The most important steps first. Among equals, the later ones are nearer to the failure. */
    public List<Step> byRank() {
        return steps.reversed().stream().sorted(Comparator.comparingInt(Step::rank).thenComparing(Step::role)).toList();
    }

    /** The numbers of its messages, the most important first, and those of a series last. */
    public List<Long> messages() {
        return byRank().stream()
                .sorted(Comparator.comparing(step -> step.kind == Kind.SERIES))
                .flatMap(step -> step.place.messages.stream())
                .toList();
    }
}
