package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.FieldRecorder;
import bench.report.explain.SourceExcerpt;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * The part of a run that led to a finding, in the order of the journal.
 *
 * @param folded       replies and repetitions that get a step of their own if a replay shows that they change a field
 * @param messageCount how many messages the whole run has
 */
public record Trace(List<Step> steps, @JsonIgnore List<Step> folded, long messageCount) {

    public static final Trace NONE = new Trace(List.of(), List.of(), 0);

    public Trace {
        folded = Objects.requireNonNullElse(folded, List.of());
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
     * One event, with its reply and its repetitions if these are folded into it. A message stands where it arrived, or
     * where it was lost.
     *
     * @param position the number of the event in the journal, from 0
     * @param rank     steps with a higher one are left out first if there is not room for all
     * @param actors   such as {@code n0 → lin-kv}
     * @param reply    empty unless it is folded into this step
     * @param outcome  what became of it, such as {@code dropped by the partition}; may be empty
     * @param messages the number of its message, and that of a reply that came before any other step
     * @param changes  of the fields of nodes, such as {@code n1.seen: +7}
     * @param fields   by node and name, all fields of the nodes that took part, after the step
     */
    public record Step(long position, long nanos, Role role, int rank, String actors, String text, String reply,
                       String outcome, List<Long> messages, Optional<SourceExcerpt> source, List<String> changes,
                       Map<String, Map<String, String>> fields) {

        /** Adds what a replay has shown. A step that changes a field ranks before its equals. */
        public Step with(Optional<SourceExcerpt> line, List<FieldRecorder.Turn> turns) {
            List<String> changed = turns.stream().flatMap(turn -> turn.changes().stream()).toList();
            Map<String, Map<String, String>> after = new TreeMap<>();
            turns.forEach(turn -> after.put(turn.node(), turn.fields()));
            return new Step(position, nanos, role, role.isProof() || changed.isEmpty() ? rank : rank - 1, actors, text,
                    reply, outcome, messages, line, changed, after);
        }
    }

    /** Adds to each step, in their order, what a replay has shown. */
    public Trace annotated(UnaryOperator<Step> annotation) {
        Set<Long> unfolded = steps.stream().map(Step::position).collect(Collectors.toSet());
        return new Trace(Stream.concat(steps.stream(), folded.stream()).sorted(Comparator.comparingLong(Step::position))
                .map(annotation).filter(step -> unfolded.contains(step.position) || !step.changes.isEmpty()).toList(),
                List.of(), messageCount);
    }

    /** The most important steps first. Among equals, the later ones are nearer to the failure. */
    public List<Step> byRank() {
        return steps.reversed().stream().sorted(Comparator.comparingInt(Step::rank).thenComparing(Step::role)).toList();
    }

    /** The numbers of its messages, the most important first. */
    public List<Long> messages() {
        return Stream.concat(byRank().stream(), folded.stream()).flatMap(step -> step.messages.stream()).toList();
    }
}
