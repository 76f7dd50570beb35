package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Event;

/** Equal for events of the same kind and with the same fate, whatever their nodes and values are. */
public record Shape(
        Class<? extends Entry> kind,
        String type,
        boolean hasArrived,
        Optional<Event.Loss> loss,
        boolean isDelayed,
        boolean isCopy,
        boolean isSurprise,
        Optional<String> replyType) {

    /** Equal for messages of one shape between the same two. */
    public record Link(String src, String dest, Shape shape) {}

    /** For an event that is no message. */
    Shape(Class<? extends Entry> kind, String type) {
        this(kind, type, false, Optional.empty(), false, false, false, Optional.empty());
    }
}
