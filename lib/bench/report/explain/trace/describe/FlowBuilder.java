package bench.report.explain.trace.describe;

import module java.base;
import bench.base.text.Printable;
import bench.base.text.Times;
import bench.engine.replay.Turn;
import bench.report.explain.FaultHistory;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Flow.Fate;
import bench.report.explain.trace.Flow.Remark;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.choose.ProofEvents;
import bench.report.explain.trace.fold.Fold;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.run.log.LogReader;

/**
 * Works out the {@link Flow} of each step.
 *
 * @param steps all of the trace, in order
 * @param tries see {@link ProofEvents#tries}
 */
record FlowBuilder(
        List<Fold> steps,
        List<String> nodes,
        Timeline timeline,
        ClientNames names,
        StepLines lines,
        Map<Entry, String> tries) {

    /** A request that arrives this shortly before the end of a run may just not have its reply yet. */
    private static final long REPLY_TIME_NANOS = 100_000_000;

    Flow of(Fold fold) {
        Entry first = fold.first();
        List<String> receivers =
                fold.entries().stream().map(entry -> names.party(entry.dest, entry)).distinct().sorted().toList();
        Remark until = plain("until " + Times.exact(fold.entries().getLast().nanos()));
        if (fold.form == Fold.Form.SERIES) {
            return new Flow(List.of("…"), receivers, Fate.DELIVERED, 0, false, List.of(until));
        } else if (fold.form == Fold.Form.PERIODIC) {
            List<String> busy =
                    nodes.stream()
                            .filter(node ->
                                    receivers.contains(node)
                                            || fold.entries().stream().anyMatch(entry -> entry.src.equals(node)))
                            .sorted()
                            .toList();
            return new Flow(busy, List.of(), Fate.NO_MESSAGE, 0, false, remarks(losses(fold), inertia(fold), until));
        } else if (first instanceof MessageEntry message) {
            return ofMessage(fold, message, receivers);
        }
        List<String> places =
                switch (first) {
                    case Entry.Fault fault -> FaultHistory.nodesHitBy(fault.event, nodes);
                    case Entry.Replayed _ -> receivers;
                    default -> List.of(names.party(first.src, first));
                };
        boolean isException = first instanceof Entry.Log log && LogReader.exceptionIn(log.event).isPresent();
        return new Flow(
                places,
                List.of(),
                Fate.NO_MESSAGE,
                0,
                first.isFault() || isException,
                remarks(fault(first.kind() == Trace.Kind.DEADLOCK ? "a deadlock" : ""), repetitions(fold)));
    }

    private Flow ofMessage(Fold fold, MessageEntry message, List<String> receivers) {
        Fate fate = fateOf(message);
        List<Fold> inFlight =
                steps.subList(0, steps.indexOf(fold)).stream()
                        .filter(above -> above.first().position() > message.begin.position())
                        .toList();
        int crossed =
                inFlight.stream()
                        .filter(above -> seemsToPrecede(above, message))
                        .findFirst()
                        .map(above -> steps.indexOf(above) + 1)
                        .orElse(0);
        boolean isSlow = fate == Fate.LATE || fate == Fate.DUPLICATED;
        boolean namesTime = fate == Fate.LATE && tookVisibleTime(message);
        String sentBefore = (fold.reply().isPresent() ? "the request was " : "") + "sent before step " + crossed;
        return new Flow(
                List.of(names.party(message.src, message)),
                receivers,
                fate,
                isSlow ? steps.indexOf(fold) + 1 - inFlight.size() : crossed,
                false,
                remarks(
                        fault(message.isLate() && !message.hasArrived() ? "held back" : ""),
                        describe(fate, message),
                        plain(crossed > 0 && !namesTime ? sentBefore : ""),
                        fault(message.surprise()),
                        plain(lines.ignoredAt(fold).isPresent() ? "changes nothing" : ""),
                        plain(tries.getOrDefault(message, "")),
                        repetitions(fold)));
    }

    /**
     * Whether a reader would take a step above a message for something that its sender knew of: a fault, what happened
     * at the sender, or for a client, another client's reply. No other step could have changed the message.
     */
    private static boolean seemsToPrecede(Fold above, MessageEntry message) {
        if (message.isOfClient() && message.owner.operation().isEmpty() || above.isSummary()) {
            return false;
        }
        return Stream.concat(above.entries().stream(), above.reply().stream())
                .anyMatch(event ->
                        event.isFault()
                                || event.dest.equals(message.src)
                                        && !(event instanceof Entry.Log)
                                        && !(event instanceof MessageEntry other && !other.hasArrived())
                                || message.isClientRequest() && event.isOfClient() && !event.isClientRequest());
    }

    private static boolean tookVisibleTime(MessageEntry message) {
        return !Times.exact(message.begin.nanos()).equals(Times.exact(message.nanos()));
    }

    private static Fate fateOf(MessageEntry message) {
        if (!message.hasArrived()) {
            return message.loss().isPresent() ? Fate.LOST : Fate.IN_FLIGHT;
        }
        return message.isCopy ? Fate.DUPLICATED : message.isDelayed() ? Fate.LATE : Fate.DELIVERED;
    }

    private Remark describe(Fate fate, MessageEntry message) {
        String sent = Times.exact(message.begin.nanos());
        return switch (fate) {
            case LOST ->
                    fault(
                            switch (message.loss().orElseThrow()) {
                                case CUT -> "dropped by the partition";
                                case LOSS -> "dropped";
                                case DEAD -> "lost: the receiver is down";
                            });
            case DUPLICATED -> fault("a duplicate");
            case LATE -> fault(tookVisibleTime(message) ? "late: sent at " + sent : "overtaken");
            case IN_FLIGHT -> plain(timeline.endsWith(message) ? "" : "still in flight at the end");
            case DELIVERED, NO_MESSAGE -> fault(isNeverAnswered(message) ? "never answered" : "");
        };
    }

    /** Nodes may number messages that they confirm in another way, or not at all. The helper numbers only calls. */
    private boolean isNeverAnswered(MessageEntry message) {
        boolean lacksReply =
                message.wantsReply
                        && message.reply().isEmpty()
                        && timeline.endNanos() - message.nanos() > REPLY_TIME_NANOS;
        return lacksReply
                && (message.isClientRequest()
                        || timeline.answeredTypes.contains(message.type())
                        || lines.turns().senderOf(message).flatMap(Turn::fields).isPresent());
    }

    /** For the init of nodes that started at different times, this names the last start. */
    private static Remark repetitions(Fold fold) {
        Set<Long> counts =
                Set.copyOf(
                        fold.entries().stream()
                                .collect(Collectors.groupingBy(entry -> entry.dest, Collectors.counting()))
                                .values());
        String last = Times.exact(fold.entries().getLast().nanos());
        if (counts.equals(Set.of(1L))) {
            boolean isStaggered = fold.first().isInit() && !last.equals(Times.exact(fold.first().nanos()));
            return plain(isStaggered ? "the last at " + last : "");
        }
        return plain(
                (counts.size() == 1 ? counts.iterator().next() + "×" : fold.entries().size() + " in all")
                        + " until "
                        + last);
    }

    private static Remark losses(Fold periodic) {
        long lost = MessageEntry.among(periodic.entries()).filter(message -> message.loss().isPresent()).count();
        return fault(lost > 0 ? lost + " lost" : "");
    }

    private Remark inertia(Fold periodic) {
        boolean isKnown =
                MessageEntry.among(periodic.entries()).filter(MessageEntry::hasArrived).allMatch(lines.turns()::isInert)
                        && periodic.entries().stream().anyMatch(lines.turns()::isInert);
        return plain(isKnown && periodic.effects().isEmpty() ? "changes nothing" : "");
    }

    private static List<Remark> remarks(Remark... candidates) {
        return Stream.of(candidates).filter(remark -> !remark.text().isEmpty()).toList();
    }

    private static Remark plain(String text) {
        return new Remark(Printable.text(text), false);
    }

    private static Remark fault(String text) {
        return new Remark(Printable.text(text), true);
    }
}
