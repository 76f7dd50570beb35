package bench.report.explain.trace.choose;

import module java.base;
import bench.check.Violation;
import bench.finding.Finding;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;

/** Looks up on a timeline the messages, the turn or the moment that a finding names. */
record NamedEventFinder(Timeline timeline, Finding finding) {

    /** Returns those of the finding's messages that the timeline has. */
    List<MessageEntry> messages() {
        return finding.messages().stream().flatMap(id -> timeline.message(id).stream()).toList();
    }

    /** Returns the errors that answer those of the finding's messages that are init or the workload's setup. */
    List<MessageEntry> setupErrors() {
        return messages().stream()
                .filter(Entry::isSetup)
                .flatMap(message -> message.reply().stream())
                .filter(Entry::isError)
                .toList();
    }

    /**
     * Returns the event that stands for a turn: the message that woke the node, or else the first message that the node
     * sent in the turn, or else the last one that it sent before. The set is empty if there is none of these.
     */
    Set<Entry> eventsForTurn(Violation.NodeTurn turn) {
        for (Entry entry : timeline.entries) {
            if (entry.isPartOf(turn)) {
                return Set.of(entry);
            }
        }
        for (Entry entry : timeline.entries.reversed()) {
            if (entry instanceof MessageEntry && entry.src.equals(turn.node()) && entry.nanos() <= turn.nanos()) {
                return Set.of(entry);
            }
        }
        return Set.of();
    }

    /** Returns the crash of the finding's first node, or what that node did at the time of the finding. */
    Optional<Entry> findNodeEvent() {
        // Several events can have the same time. Prefer any other event to a message, and then prefer errors.
        Comparator<Entry> messagesLast = Comparator.comparing(MessageEntry.class::isInstance);
        Comparator<Entry> errorsFirst = Comparator.comparing(entry -> !entry.isError());
        return timeline.entries.stream()
                .filter(this::matchesNodeAndMoment)
                .min(messagesLast.thenComparing(errorsFirst));
    }

    private boolean matchesNodeAndMoment(Entry entry) {
        if (finding.nodes().isEmpty() || !entry.src.equals(finding.nodes().getFirst())) {
            return false;
        }
        if (finding.kind() == Finding.Kind.BREAKDOWN) {
            // Only a node that crashes or goes deaf has a reason for its change.
            return entry instanceof Entry.NodeChange change && change.event.why() != null;
        }
        return finding.nanos().equals(OptionalLong.of(entry.begin.nanos()));
    }
}
