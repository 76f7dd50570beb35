import module java.base;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.FaultType.Property;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.report.explain.trace.Trace;
import tools.jackson.databind.JsonNode;

/**
 * Checks what each step of a trace says against the journal: its order, its client, its count and its labels. It reads
 * the steps' text as a user does, and shares no code with the classes that write it.
 *
 * <p>A journal has no fields, locks or idle timers. Of a step that only a replay shows, this checks the place, the
 * time, and that its node and its client existed then. A label that it does not know counts as false.
 */
final class TraceOracle {
    private static final Pattern CLIENT_PREFIX = Pattern.compile("^([A-Z](?:\\.?\\d+)?)(?::|'s) ");
    private static final Pattern REPEATS = Pattern.compile("(\\d+)(×| in all) until ([\\d.]+)");
    private static final Pattern UNTIL = Pattern.compile("(?:until|the last at) (\\d+\\.\\d+)$");
    private static final Pattern SERIES_PART = Pattern.compile("(\\d+)× ([^ ,]+)");
    private static final Pattern SHARED_ID = Pattern.compile(" (?:msg_id|in_reply_to)=(\\S+)$");
    private static final Pattern HANDLES = Pattern.compile("handles the (\\S+) that came at (\\d+\\.\\d+)");
    private static final Pattern FATE = Pattern.compile("dropped|lost|a duplicate|still in flight");

    private final JournalFacts journal;

    /** @param journal replays the events of a run, with the request that each reply answers */
    TraceOracle(Consumer<Journal> journal) {
        this.journal = new JournalFacts(journal);
    }

    /** A line for each claim that the journal contradicts. */
    List<String> falseSteps(Trace trace) {
        return IntStream.range(0, trace.steps().size())
                .mapToObj(index -> new StepCheck(trace, index))
                .flatMap(check -> check.run().stream())
                .toList();
    }

    private static Optional<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst();
    }

    /** Such as {@code n1,n2} or {@code 3 nodes}. */
    private static String receivers(Trace.Step step) {
        return step.wording().actors().replaceFirst(".* → ", "");
    }

    private static int receiverCount(Trace.Step step) {
        String all = receivers(step);
        return all.endsWith(" nodes") ? Integer.parseInt(all.split(" ")[0]) : all.split(",").length;
    }

    /** For how many events a step stands. */
    private static int total(Trace.Step step) {
        return find(REPEATS, step.wording().outcome())
                .map(count -> Integer.parseInt(count.group(1)) * (count.group(2).equals("×") ? receiverCount(step) : 1))
                .orElse(receiverCount(step));
    }

    /** Whether a text is this one, or its start with an ellipsis. */
    private static boolean abbreviates(String shown, String whole) {
        return shown.equals(whole) || shown.contains("…") && whole.startsWith(shown.split(" ?…", 2)[0]);
    }

    private String time(int position) {
        return Times.exact(journal.nanos(position));
    }

    /** The positions from this one up to the end of a printed millisecond. */
    private IntStream through(int from, String until) {
        return IntStream.range(from, journal.size())
                .takeWhile(at -> Double.parseDouble(time(at)) <= Double.parseDouble(until));
    }

    /** The label that a message must have at this position; empty for its first arrival. */
    private String fate(JournalFacts.Sent message, int at) {
        return switch (journal.event(at)) {
            case Event.Recv _ -> message.arrivals.getFirst() == at ? "" : "a duplicate";
            case Event.Lost lost when lost.why() == Event.Loss.CUT -> "dropped by the partition";
            case Event.Lost lost when lost.why() == Event.Loss.LOSS -> "dropped";
            case Event.Lost _ when message.meetsKill() -> "lost: the receiver is down";
            default -> "still in flight at the end";
        };
    }

    private final class StepCheck {
        private final Trace trace;
        private final int index;
        private final Trace.Step step;
        private final int position;
        private final List<String> labels;
        private final Optional<String> until;
        private final Optional<String> prefix;
        private final List<String> errors = new ArrayList<>();

        StepCheck(Trace trace, int index) {
            this.trace = trace;
            this.index = index;
            step = trace.steps().get(index);
            position = (int) step.place().position();
            labels = step.wording().outcome().isEmpty() ? List.of() : List.of(step.wording().outcome().split("; "));
            until = find(UNTIL, step.wording().outcome()).map(match -> match.group(1));
            prefix = find(CLIENT_PREFIX, step.wording().text()).map(match -> match.group(1));
        }

        private void require(boolean holds, String otherwise) {
            if (!holds) {
                errors.add(
                        "%s, in step %d: %s %s %s ⇒ %s (%s)"
                                .formatted(
                                        otherwise,
                                        index + 1,
                                        Times.exact(step.place().nanos()),
                                        step.wording().actors(),
                                        step.wording().text(),
                                        step.wording().reply(),
                                        step.wording().outcome()));
            }
        }

        List<String> run() {
            if (index > 0) {
                Trace.Step above = trace.steps().get(index - 1);
                require(
                        above.place().nanos() <= step.place().nanos()
                                && position >= above.place().position() + (above.place().node().isEmpty() ? 1 : 0),
                        "order: it came earlier");
            }
            if (step.kind() == Trace.Kind.PERIODIC) {
                checkPeriodic();
                return errors;
            } else if (!step.place().node().isEmpty()) {
                checkReplayed();
                return errors;
            }
            require(step.place().nanos() == journal.nanos(position), "time: it was " + time(position));
            if (step.kind() == Trace.Kind.SERIES) {
                checkSeries();
            } else {
                journal.messageAt(position).ifPresentOrElse(this::checkMessage, this::checkOtherEvent);
            }
            return errors;
        }

        /** The journal must have that many messages of each type in the step's time. */
        private void checkPeriodic() {
            Map<String, Long> counts =
                    through(position, until.orElseThrow())
                            .boxed()
                            .flatMap(at -> journal.messageAt(at).stream())
                            .collect(Collectors.groupingBy(JournalFacts.Sent::type, Collectors.counting()));
            SERIES_PART
                    .matcher(step.wording().text())
                    .results()
                    .filter(part -> !part.group(2).equals("a"))
                    .forEach(part ->
                            require(
                                    Long.parseLong(part.group(1)) <= counts.getOrDefault(part.group(2), 0L),
                                    "count: there were only " + counts));
        }

        private void checkReplayed() {
            require(
                    journal.nanos(position - 1) <= step.place().nanos()
                            && (position == journal.size() || step.place().nanos() <= journal.nanos(position)),
                    "time: it is not between the events around it");
            require(
                    isReceiver(step.place().node()) && !journal.isKilled(step.place().node(), position),
                    "actor: it did not run");
            until.ifPresent(end -> require(through(position - 1, end).findAny().isPresent(), "time: it ends earlier"));
            prefix.ifPresent(client ->
                    require(
                            journal.before(position, Event.Operation.class)
                                    .anyMatch(event -> client.equals(trace.clients().get(event.op().index()))),
                            "client: it had not begun"));
            find(HANDLES, step.wording().text())
                    .ifPresent(claim ->
                            require(
                                    journal.messages()
                                            .anyMatch(message ->
                                                    message.send.dest().equals(step.place().node())
                                                            && message.type().equals(claim.group(1))
                                                            && message.arrivals.stream()
                                                                    .anyMatch(at ->
                                                                            at < position
                                                                                    && time(at).equals(
                                                                                                    claim.group(2)))),
                                    "time: no such message had come"));
        }

        private void checkOtherEvent() {
            switch (journal.event(position)) {
                case Event.Log log -> {
                    require(step.wording().actors().equals(log.node()), "actor: it was " + log.node());
                    until.ifPresent(end ->
                            require(
                                    total(step)
                                            <= through(position, end)
                                                    .filter(at ->
                                                            journal.event(at) instanceof Event.Log other
                                                                    && other.node().equals(log.node())
                                                                    && other.line().equals(log.line()))
                                                    .count(),
                                    "count: there were fewer"));
                }
                case Event.Fault fault -> {
                    require(fault.begins() && step.wording().text().startsWith(fault.name()), "event: it is " + fault);
                    Optional<String> end =
                            IntStream.range(position + 1, journal.size())
                                    .filter(at -> ends(journal.event(at), fault))
                                    .mapToObj(at -> time(at))
                                    .findFirst();
                    require(
                            find(UNTIL, step.wording().text()).map(it -> it.group(1)).equals(end),
                            "time: its end is " + end);
                }
                case Event.NodeChange change ->
                        require(
                                step.wording().actors().equals(change.node())
                                        && step.wording().text().equals("restarts")
                                                == (change.state() == Event.State.STARTED),
                                "event: it is " + change);
                case Event.Operation(Op op, String node, String client) -> {
                    require(
                            step.wording()
                                    .actors()
                                    .equals(
                                            name(
                                                    client,
                                                    op.isInvoke()
                                                            ? Optional.of(op)
                                                            : journal.operationOf(client, position))),
                            "client: it is another one");
                    require(
                            step.wording().text().startsWith(op.type().label() + " on " + node)
                                    || !op.isOk()
                                            && !op.isInvoke()
                                            && step.wording().text().equals("gives up: no reply from " + node),
                            "event: it is " + op);
                }
                default -> require(false, "order: nothing took effect there");
            }
        }

        private static boolean ends(Event event, Event.Fault fault) {
            if (!fault.type().has(Property.STOPS_NODE)) {
                return event instanceof Event.Fault next && next.name().equals(fault.name());
            }
            return event instanceof Event.NodeChange change
                    && fault.target().nodes().contains(change.node())
                    && change.state() == (fault.type() == FaultType.PAUSE ? Event.State.RESUMED : Event.State.STARTED);
        }

        private String name(String id, Optional<Op> operation) {
            return !Message.isClient(id)
                    ? id
                    : operation.map(op -> trace.clients().getOrDefault(op.index(), id)).orElse("bench");
        }

        private boolean isReceiver(String name) {
            return receivers(step).endsWith(" nodes") || List.of(receivers(step).split(",")).contains(name);
        }

        private void checkSeries() {
            List<JournalFacts.Sent> requests =
                    step.place().messages().stream().distinct().map(journal::message).toList();
            Map<String, Long> counts =
                    requests.stream().collect(Collectors.groupingBy(JournalFacts.Sent::type, Collectors.counting()));
            require(
                    counts.equals(
                            SERIES_PART
                                    .matcher(step.wording().text())
                                    .results()
                                    .collect(Collectors.toMap(it -> it.group(2), it -> Long.valueOf(it.group(1))))),
                    "count: it has " + counts);
            Set<String> nodes = requests.stream().map(it -> it.send.dest()).collect(Collectors.toSet());
            require(
                    nodes.size() == receiverCount(step) && nodes.stream().allMatch(this::isReceiver),
                    "count: they went to " + nodes);
            int last = requests.getLast().places().getFirst();
            require(until.equals(Optional.of(time(last))), "time: the last came at " + time(last));
            Set<Op> begun =
                    IntStream.rangeClosed(position, last)
                            .boxed()
                            .flatMap(at -> journal.messageAt(at).stream())
                            .filter(it -> Message.isClient(it.send.src()))
                            .flatMap(it -> it.operation().stream())
                            .filter(op -> !trace.clients().containsKey(op.index()))
                            .collect(Collectors.toSet());
            require(
                    begun.containsAll(requests.stream().map(it -> it.operation().orElseThrow()).toList())
                            && (begun.size() == requests.size() || trace.extent() != Trace.Extent.WHOLE),
                    "count: " + begun.size() + " operations without steps came in that time");
        }

        private void checkMessage(JournalFacts.Sent message) {
            require(
                    step.place().messages().indexOf(message.send.id()) == 0
                            && CLIENT_PREFIX.matcher(step.wording().text()).replaceFirst("").startsWith(message.type()),
                    "event: it is " + message.send);
            Optional<Op> operation = message.operation();
            String src = name(message.send.src(), operation);
            String dest = name(message.send.dest(), operation);
            require(
                    step.wording().actors().startsWith(src + " → ") && isReceiver(dest),
                    "client: it is " + src + " → " + dest);
            require(isOfNamedClient(message), "client: it serves " + operation);
            require(
                    fate(message, position).isEmpty() || labels.contains(fate(message, position)),
                    "label: it lacks \"" + fate(message, position) + "\"");
            labels.forEach(label -> require(holds(label, message, position), "label: \"" + label + "\" is false"));
            Stream.of(step.wording().text(), step.wording().reply())
                    .flatMap(text -> find(SHARED_ID, text).stream())
                    .forEach(id ->
                            require(
                                    sharesId(message.request().orElse(message), id.group(1)),
                                    "label: that id is not shared"));
            if (!step.wording().reply().isEmpty()) {
                JournalFacts.Sent reply = journal.message(step.place().messages().getLast());
                require(
                        message.replies.contains(reply)
                                && !reply.arrivals.isEmpty()
                                && step.wording()
                                        .reply()
                                        .startsWith(reply.type().replace(message.type() + "_ok", "ok")),
                        "reply: its sender did not get that");
                require(isIdleUntilReply(message, position), "reply: its receiver did something before it");
            }
            if (total(step) > 1 || until.isPresent()) {
                checkCount(message);
            }
        }

        private boolean isOfNamedClient(JournalFacts.Sent message) {
            return prefix.isEmpty() || prefix.equals(message.operation().map(op -> trace.clients().get(op.index())));
        }

        /** Whether another request of its sender had this id while one of the two was unanswered. */
        private boolean sharesId(JournalFacts.Sent request, String id) {
            List<JournalFacts.Sent> all =
                    journal.messages()
                            .filter(other ->
                                    other.send.src().equals(request.send.src())
                                            && other.position < request.answeredAt()
                                            && request.position < other.answeredAt()
                                            && other.body().path("msg_id").asString("").equals(id))
                            .toList();
            return all.contains(request) && all.size() > 1;
        }

        /** The sender may only have got the same reply from other receivers of the same message. */
        private boolean isIdleUntilReply(JournalFacts.Sent request, int at) {
            String node = request.send.src();
            int end = request.answeredAt();
            return at < end
                    && end < journal.size()
                    && trace.steps().stream()
                            .noneMatch(other ->
                                    other.place().node().equals(node)
                                            && at < other.place().position()
                                            && other.place().position() <= end)
                    && journal.between(at, end)
                            .noneMatch(event ->
                                    switch (event) {
                                        case Event.Send send -> send.src().equals(node);
                                        case Event.Recv recv ->
                                                recv.dest().equals(node)
                                                        && (recv.src().equals(request.send.dest())
                                                                || !saysTheSame(
                                                                        journal.message(recv.id()),
                                                                        request.replies.getFirst()));
                                        case Event.NodeChange change ->
                                                change.node().equals(node) && change.state() == Event.State.STARTED;
                                        case Event.Operation operation -> operation.client().equals(node);
                                        default -> false;
                                    });
        }

        private static boolean saysTheSame(JournalFacts.Sent one, JournalFacts.Sent other) {
            return one.content().equals(other.content())
                    && one.request()
                            .map(JournalFacts.Sent::content)
                            .equals(other.request().map(JournalFacts.Sent::content));
        }

        private boolean holds(String label, JournalFacts.Sent message, int at) {
            if (FATE.matcher(label).lookingAt()) {
                return label.equals(fate(message, at));
            } else if (label.startsWith("late: sent at ")) { // of repetitions, it has the time of the first
                return (message.isHeldBack || message.isOvertaken())
                        && (at != position || label.endsWith(" " + time(message.position)));
            } else if (label.startsWith("stale: the newest is ")) {
                return message.type().equals("read")
                        && newest(label, message, at)
                                .filter(value -> !value.equals(journal.storeReply(at).orElseThrow().path("value")))
                                .isPresent();
            } else if (label.equals("changes nothing, so seq-kv may apply it to an old state")) {
                return isStaleCompareAndSet(message, at);
            } else if (label.startsWith("the newest is ")) {
                return isStaleCompareAndSet(message, at) && newest(label, message, at).isPresent();
            } else if (label.equals("the newest differs")) {
                return isStaleCompareAndSet(message, at);
            } else if (label.equals("stale: the newest differs")) {
                JsonNode valueRead = journal.storeReply(at).orElseThrow().path("value");
                return message.type().equals("read")
                        && journal.newestValue(message, at).filter(value -> !value.equals(valueRead)).isPresent();
            } else if (label.startsWith("overwrites ")) {
                return message.type().equals("write") && newest(label, message, at).isPresent();
            } else if (label.contains("sent before step ")) { // of repetitions, only the first was
                int other = Integer.parseInt(label.replaceAll("\\D", "")) - 1;
                return at != position
                        || other < index && message.position < trace.steps().get(other).place().position();
            } else if (label.startsWith("the last of ")) {
                return label.equals("the last of " + tries(message) + " tries");
            } else if (label.startsWith("try ")) { // the bench repeats each request with a client of its own
                List<JournalFacts.Sent> all =
                        journal.messages().filter(it -> it.send.src().equals(message.send.src())).toList();
                return label.equals("try " + (all.indexOf(message) + 1) + " of " + all.size());
            }
            return switch (label) {
                case "held back" -> message.isHeldBack;
                case "overtaken" -> message.isOvertaken();
                case "never answered" -> message.body().has("msg_id") && message.replies.isEmpty();
                case "changes nothing" -> step.execution().changes().isEmpty() && message.arrivals.contains(at);
                default -> UNTIL.matcher(label).find();
            };
        }

        /** Whether seq-kv has given a compare-and-set another result than the last value written would have. */
        private boolean isStaleCompareAndSet(JournalFacts.Sent request, int at) {
            Optional<JsonNode> newest = journal.newestValue(request, at);
            if (!request.type().equals("cas") || !request.send.dest().equals("seq-kv") || newest.isEmpty()) {
                return false;
            }
            int errorOnNewest = newest.get().equals(request.body().path("from")) ? 0 : 22;
            return journal.storeReply(at).orElseThrow().path("code").asInt(0) != errorOnNewest;
        }

        /** The newest value of a request's key, if the label names it. */
        private Optional<JsonNode> newest(String label, JournalFacts.Sent request, int at) {
            String shown = label.replaceFirst("(stale: )?the newest is |overwrites ", "");
            return journal.newestValue(request, at).filter(value -> abbreviates(shown, value.toString()));
        }

        /** How often a request was sent to its node, since the operation of its client that is shown before it. */
        private long tries(JournalFacts.Sent last) {
            int own = last.operation().orElseThrow().index();
            int first =
                    trace.clients().keySet().stream()
                            .filter(other -> other < own && trace.clients().get(other).equals(trace.clients().get(own)))
                            .max(Integer::compare)
                            .orElse(own);
            return journal.messages()
                    .filter(it -> Message.isClient(it.send.src()) && it.position <= last.position)
                    .dropWhile(it -> it.operation().filter(op -> op.index() == first).isEmpty())
                    .filter(it -> it.send.dest().equals(last.send.dest()) && saysTheSame(it, last))
                    .count();
        }

        /** Whether the message at a position has the sender and the content of this one. */
        private boolean repeats(JournalFacts.Sent first, int at) {
            return journal.messageAt(at)
                    .filter(other ->
                            (other.send.src().equals(first.send.src())
                                            || step.kind() == Trace.Kind.SETUP && Message.isClient(other.send.src()))
                                    && saysTheSame(other, first))
                    .isPresent();
        }

        /** Whether all that the step says is true of the repetition at a position. */
        private boolean describes(JournalFacts.Sent first, int at) {
            JournalFacts.Sent other = journal.messageAt(at).orElseThrow();
            return (other.send.dest().equals(first.send.dest()) || isReceiver(other.send.dest()))
                    && isOfNamedClient(other)
                    && fate(other, at).equals(fate(first, position))
                    && labels.stream().allMatch(label -> holds(label, other, at))
                    && (step.wording().reply().isEmpty()
                            || isIdleUntilReply(other, at)
                                    && saysTheSame(
                                            other.replies.getFirst(),
                                            journal.message(step.place().messages().getLast())));
        }

        /** Without an end, the step stands for messages that were sent at one moment, or for inits that came so. */
        private void checkCount(JournalFacts.Sent first) {
            IntStream period =
                    until.isPresent()
                            ? through(position, until.get())
                            : step.wording().text().equals("init")
                                    ? through(position, time(position))
                                    : journal.messages()
                                            .filter(it -> time(it.position).equals(time(first.position)))
                                            .flatMap(it -> it.places().stream())
                                            .mapToInt(at -> at)
                                            .filter(at -> at >= position);
            List<Integer> equal = period.filter(at -> repeats(first, at) && describes(first, at)).boxed().toList();
            Map<String, Long> counts =
                    equal.stream()
                            .collect(
                                    Collectors.groupingBy(
                                            at -> journal.messageAt(at).orElseThrow().send.dest(),
                                            Collectors.counting()));
            int each = step.wording().outcome().contains(" in all") ? 1 : total(step) / receiverCount(step);
            require(
                    equal.size() >= total(step)
                            && counts.values().stream().filter(count -> count >= each).count() >= receiverCount(step),
                    "count: there were only " + counts);
            until.ifPresent(end -> require(equal.stream().anyMatch(at -> time(at).equals(end)), "time: none was then"));

            // Equal messages may be spread over several steps, of which only a whole trace has all.
            boolean isSummedUp =
                    trace.steps().stream()
                            .anyMatch(other ->
                                    other.kind() == Trace.Kind.PERIODIC
                                            && other.wording().text().contains("× " + first.type()));
            if (trace.extent() == Trace.Extent.WHOLE && !equal.isEmpty() && !isSummedUp) {
                int shown =
                        trace.steps().stream()
                                .filter(other ->
                                        other.place().messages().stream()
                                                .map(journal::message)
                                                .anyMatch(it -> repeats(first, it.places().getFirst())))
                                .mapToInt(TraceOracle::total)
                                .sum();
                long due =
                        equal.stream()
                                .filter(at ->
                                        at <= trace.steps().getLast().place().position()
                                                && journal.messageAt(at)
                                                        .orElseThrow()
                                                        .operation()
                                                        .equals(first.operation()))
                                .count();
                require(shown >= due, "count: there were " + counts);
            }
        }
    }
}
