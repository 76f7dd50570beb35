package bench.report.explain.trace;

import module java.base;

import bench.check.raft.RaftTable;
import bench.finding.Frame;
import bench.node.go.LineOutline;
import bench.report.explain.SourceExcerpt;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The numbered steps that show how a run came to a finding, or what happened in a scenario that passes.
 *
 * <p>The <i>proof</i> of a trace is the steps that the checker has named as evidence, such as a write and the read that
 * missed it. The other steps show what led there.
 *
 * <p>A trace is stored as JSON in the run's folder. The traces of earlier releases lack some fields, so the
 * constructors in this file replace null with a default.
 *
 * @param steps        in the order of the journal
 * @param messageCount how many messages the whole run has
 * @param extent       how much of the run the steps show. Earlier releases stored only selections
 * @param listing      the text of the source lines that the steps name, and of their neighbours, by file and line
 * @param clients      the name that the steps give to the client of each operation, by the index of its invocation
 * @param coverage     which source lines were recorded
 * @param trail        empty unless the steps follow a write that the failing operation has missed
 * @param raft         with {@code --invariants raft}, the state of the nodes after each step; otherwise empty
 * @param crashStep    if the finding is a {@link Crash}, the index of the step in which the crash happened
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
    public static final Trace NONE =
            new Trace(
                    List.of(),
                    0,
                    Extent.SELECTION,
                    List.of(),
                    Map.of(),
                    Coverage.SENDS,
                    Optional.empty(),
                    List.of(),
                    OptionalInt.empty());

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

    /** Whether the trail has sentences that name the steps in which a missed write was stored. */
    public boolean namesStoringSteps() {
        return trail.isPresent() && !trail.get().sentences.isEmpty();
    }

    /** Returns the steps, the most important first. Among equals, later steps come first: they are nearer the end. */
    public List<Step> stepsByRank() {
        return steps.reversed().stream().sorted(Comparator.comparingInt(Step::rank).thenComparing(Step::role)).toList();
    }

    /** Returns the ids of the steps' messages, the most important first. The messages of a series come last. */
    public List<Long> messages() {
        Comparator<Step> seriesLast = Comparator.comparing(step -> step.kind == Kind.SERIES);
        return stepsByRank().stream().sorted(seriesLast).flatMap(step -> step.place.messages.stream()).toList();
    }

    /**
     * What became of a write that a later read should have seen, but did not.
     *
     * @param beginNanos when the write was requested
     * @param sentences  say in which steps the written value was stored and lost. Empty if the steps are few, or if
     *                   the nodes' fields were not recorded
     * @param unsentFrom the field, such as {@code n0.pending}, that the value has left without having been sent. It is
     *                   not stored
     */
    public record Trail(long beginNanos, List<String> sentences, @JsonIgnore Optional<String> unsentFrom) {

        public Trail {
            unsentFrom = Objects.requireNonNullElse(unsentFrom, Optional.empty());
        }
    }

    /** Which source lines a replay has recorded. That depends on the program's language. */
    public enum Coverage {
        /** The lines that send a message, and their callers. */
        SENDS,
        /** All executed lines. */
        EXECUTED,
        /** All lines that an ordinary Java program executes, including its loop over stdin. */
        WITH_READ_LOOP
    }

    /** What kind of event a step shows. */
    public enum Kind {
        /** Init, or a message that the workload sends before its first operation. */
        SETUP,
        /** Any other message. Steps that earlier releases stored without a kind count as messages. */
        MESSAGE,
        /** A task (a handler, a timer or a thread) runs, waits, or is stalled. */
        TASK,
        /** A task begins a wait that only a timeout can end, because the tasks that it waits for wait for it. */
        DEADLOCK,
        /** A node prints to stderr. */
        LOG,
        /** A fault, a restart or a crash. */
        FAULT,
        /** A client's operation whose messages do not show how it ended. */
        OPERATION,
        /** Many consecutive operations that take the same steps as earlier ones. The step lists their requests. */
        SERIES,
        /** Many messages and timers that only repeat earlier ones, apart from counters and timestamps. */
        PERIODIC
    }

    /** How much of its run a trace shows. */
    public enum Extent {
        /** Every event, in few enough steps to show them all. */
        WHOLE,
        /** The events of a run with few operations, but in too many steps for a screen. */
        LONG,
        /** Only those events of a large run that are linked to the proof. */
        SELECTION
    }

    /** What a step means for the finding. The strongest role comes first, and code relies on this order. */
    public enum Role {
        /** The step in which the failure shows. */
        FAILURE,
        /** A step that the checker has named as proof of the failure. */
        PROOF,
        /** A step that led to a step of the proof, or followed from one. */
        CAUSE,
        /** A step that could have had an influence. */
        CONTEXT;

        /** Whether a step with this role belongs to the proof, which includes the failing step. */
        public boolean isProof() {
            return this == FAILURE || this == PROOF;
        }
    }

    /**
     * A source line of the program.
     *
     * @param text    includes the indentation
     * @param outline the function and the statement around the line. Present if Go's parser read the file when the
     *                trace was recorded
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

    /**
     * One event of the run, possibly together with its reply and its repetitions. A message is placed where it arrived,
     * or where it was lost. In the stored JSON, the fields of the unwrapped components belong to the step itself.
     *
     * @param rank the step's distance to the proof. If there is no room for all steps, the farthest are left out
     * @param flow empty in the traces of releases up to 11, whose steps have only the wording's actors and outcome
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

        /** Returns the source lines that are printed beside this step: those of its changes, and its main line. */
        public Stream<Frame> namedLines() {
            Stream<Frame> changeLines =
                    execution.changes.stream().map(execution.changedAt::get).filter(Objects::nonNull);
            Stream<Frame> mainLine = execution.source.stream().map(SourceExcerpt::frame);
            return Stream.concat(changeLines, mainLine);
        }

        /** Returns the {@link #namedLines}, followed by all lines that this step has executed. */
        public Stream<Frame> allLines() {
            return Stream.concat(namedLines(), execution.lines.stream());
        }
    }

    /**
     * Where a step is in the journal.
     *
     * @param position the number of the step's event, from 0. Timers and stalls are not in the journal, and have the
     *                 number of the next event
     * @param nanos    the time since the start of the run
     * @param node     the node at which a timer or a stall happened; empty for events of the journal
     * @param messages the number of the step's message, and of the reply if that shares the step
     */
    public record Place(long position, long nanos, String node, List<Long> messages) {

        public Place {
            node = Objects.requireNonNullElse(node, "");
        }
    }

    /**
     * The text of a step.
     *
     * @param actors  who takes part, such as {@code n0 → lin-kv}; empty for the nemesis
     * @param text    what happens, such as {@code read key=1}
     * @param reply   empty unless the reply shares the step of its request
     * @param outcome the remarks of the step's {@link Flow}, such as {@code dropped by the partition}; may be empty
     */
    public record Wording(String actors, String text, String reply, String outcome) {}

    /**
     * What the program did in a step, as far as a replay has recorded it.
     *
     * @param source    the step's main line: the one that best explains the step
     * @param changes   the changes to the fields and files of nodes, such as {@code n1.seen: +7}
     * @param changedAt by change, the line that made it
     * @param lines     all lines that the step has executed
     * @param fields    by node and name, the value after the step of each field of the nodes that took part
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
}
