package bench.engine.replay;

import module java.base;
import bench.finding.Frame;
import bench.history.Attribution;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/**
 * What one task of a node did in a replay, from the moment at which something woke the task until it waited or ended.
 * A task is a handler, a timer or a thread. Turns give a failure trace its source lines and its changes of fields.
 *
 * @param nanos      when the turn happened; virtual time stands still during a turn
 * @param sent       the ids of the messages that the task sent; -1 for a line on stdout that the network refused
 * @param lines      the source lines that it executed, each once; empty if the language does not report them
 * @param lastBranch the last of those lines that decided between branches
 * @param timeout    present if the task caught the timeout of an rpc
 * @param effects    changes of fields, files that shrank, exceptions that it caught, and timers that it cancelled
 * @param change     whether it changed the node's state at all
 * @param fields     the text of each field after the turn, by name; empty if the fields were not read
 * @param logged     for each text that it logged, the line that did so
 * @param waitsFor   what the task waits for after the turn; empty if it has ended, or if its node does not report that
 */
public record Turn(
        String node,
        long nanos,
        Trigger trigger,
        List<Long> sent,
        List<Frame> lines,
        Optional<Frame> lastBranch,
        Optional<Effect> timeout,
        List<Effect> effects,
        Change change,
        Optional<Map<String, String>> fields,
        Map<String, Frame> logged,
        Optional<Wait> waitsFor) {

    /**
     * Why a turn began.
     *
     * @param cause      what woke the node: a message, a timer, or its start
     * @param task       the task that runs in the turn
     * @param isDelivery whether the cause is a message that has arrived just now, and has not waited in the inbox
     * @param endedWait  what the task had been waiting for; empty if no wait of the task was recorded
     */
    public record Trigger(Cause cause, Task task, boolean isDelivery, Optional<Wait> endedWait) {
        static final Trigger START = new Trigger(Cause.START, Task.UNKNOWN, false, Optional.empty());
    }

    /** How much of the node's state a turn has changed. The order matters: joined turns get the later constant. */
    public enum Change {
        /** The whole state was read, and nothing in it has changed. */
        NONE,
        /** No change was seen, but the state was not read, or only in part. */
        UNKNOWN,
        /** A field has changed, or the task has set a timer or begun to wait. */
        SOME,
        /** A file on the node's disk has changed. */
        FILE
    }

    /**
     * Something that a turn did, other than sending a message.
     *
     * @param subject what is affected, such as {@code n0.seen}
     * @param text    for the user, such as {@code n0.seen: +7}
     * @param line    the source line that caused the effect, if that is known
     * @param change  the details, if the effect is on a field or a file
     */
    public record Effect(FieldPath subject, String text, Optional<Frame> line, Optional<Snapshot.Change> change) {

        Effect(String subject, String text, Optional<Frame> line) {
            this(FieldPath.of(subject), text, line, Optional.empty());
        }

        /** Whether this effect only adds elements to a collection, and a later one only removes those elements. */
        private boolean isUndoneBy(Effect later) {
            if (change.isEmpty() || later.change.isEmpty() || !subject.equals(later.subject)) {
                return false;
            }
            Snapshot.Change put = change.get();
            Snapshot.Change take = later.change.get();
            boolean onlyAdds = put.isOfItems() && put.removed().isEmpty();
            boolean onlyRemoves = take.added().isEmpty();
            return onlyAdds && onlyRemoves && put.added().equals(take.removed());
        }

        private Effect withLines(Function<Frame, Optional<Frame>> mapping) {
            return new Effect(subject, text, line.flatMap(mapping), change);
        }
    }

    public Cause cause() {
        return trigger.cause;
    }

    public Task task() {
        return trigger.task;
    }

    /** Whether the task continues after the simulator had stalled its thread. */
    public boolean followsStall() {
        return trigger.endedWait.filter(Wait::isStall).isPresent();
    }

    /** Returns what woke the node, together with the message or timer for which the task was created. */
    public Attribution attribution() {
        return new Attribution(cause(), task().origin());
    }

    /** Returns the id of the message that woke the node, or empty if something else did. */
    public OptionalLong message() {
        return cause() instanceof Cause.Arrival(long id) ? OptionalLong.of(id) : OptionalLong.empty();
    }

    /**
     * Merges the consecutive turns of each node that happen at the same time and have equal keys. For example, with the
     * key {@code Turn::cause}, all tasks that one message wakes become a single turn.
     */
    public static List<Turn> mergeConsecutive(List<Turn> turns, Function<Turn, ?> key) {
        List<Turn> joined = new ArrayList<>();
        Map<String, Integer> latestIndexByNode = new HashMap<>();
        for (Turn turn : turns) {
            Integer index = latestIndexByNode.get(turn.node);
            if (index != null && belongTogether(joined.get(index), turn, key)) {
                joined.set(index, joined.get(index).followedBy(turn));
            } else {
                latestIndexByNode.put(turn.node, joined.size());
                joined.add(turn);
            }
        }
        return joined;
    }

    private static boolean belongTogether(Turn first, Turn second, Function<Turn, ?> key) {
        return first.nanos == second.nanos && key.apply(first).equals(key.apply(second));
    }

    /**
     * Hides the queues between a node's threads. If one turn puts something into a collection, and so wakes a turn that
     * takes it out again, the two turns are merged, and both changes are dropped. The hand-over then looks like a call.
     */
    public static List<Turn> withoutQueueing(List<Turn> turns) {
        List<Turn> result = new ArrayList<>();
        for (Turn turn : turns) {
            mergeWithProducerOrAdd(result, turn);
        }
        return result;
    }

    /** Merges a turn into the latest turn of the same moment that has queued something for it, or else appends it. */
    private static void mergeWithProducerOrAdd(List<Turn> result, Turn turn) {
        for (int i = result.size() - 1; i >= 0 && result.get(i).nanos == turn.nanos; i--) {
            Turn producer = result.get(i);
            List<Effect> handOver = producer.handOverTo(turn);
            if (!handOver.isEmpty()) {
                result.set(i, producer.followedBy(turn).withoutEffects(handOver));
                return;
            }
        }
        result.add(turn);
    }

    /**
     * Returns the pairs of effects in which this turn enqueues something and the consumer dequeues it. There are none
     * unless this turn has woken the consumer.
     */
    private List<Effect> handOverTo(Turn consumer) {
        boolean wakesConsumer =
                node.equals(consumer.node) && cause().equals(consumer.cause()) && !consumer.followsStall();
        if (!wakesConsumer) {
            return List.of();
        }
        List<Effect> handOver = new ArrayList<>();
        for (Effect put : effects) {
            for (Effect take : consumer.effects) {
                if (put.isUndoneBy(take)) {
                    handOver.add(put);
                    handOver.add(take);
                }
            }
        }
        return handOver;
    }

    private Turn withoutEffects(List<Effect> dropped) {
        List<Effect> kept = effects.stream().filter(effect -> !dropped.contains(effect)).toList();
        return new Turn(node, nanos, trigger, sent, lines, lastBranch, timeout, kept, change, fields, logged, waitsFor);
    }

    /** Returns one turn that begins as this one does, includes all that both have done, and ends as the next does. */
    public Turn followedBy(Turn next) {
        Map<String, Frame> allLogged = new HashMap<>(logged);
        allLogged.putAll(next.logged);
        return new Turn(
                node,
                nanos,
                trigger,
                union(sent, next.sent),
                union(lines, next.lines),
                next.lastBranch.or(() -> lastBranch),
                timeout.or(next::timeout),
                Stream.concat(effects.stream(), next.effects.stream()).toList(),
                Collections.max(List.of(change, next.change)),
                next.fields.or(() -> fields),
                allLogged,
                next.waitsFor);
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /**
     * Returns a copy in which every source line is replaced, including those in stacks.
     *
     * @param mapping returns the replacement of a line, or empty to drop the line
     */
    public Turn withLines(Function<Frame, Optional<Frame>> mapping) {
        UnaryOperator<List<Frame>> mapAll = frames -> frames.stream().map(mapping).flatMap(Optional::stream).toList();

        Map<String, Frame> mappedLogged = new HashMap<>();
        for (Map.Entry<String, Frame> entry : logged.entrySet()) {
            mapping.apply(entry.getValue()).ifPresent(line -> mappedLogged.put(entry.getKey(), line));
        }

        Task mappedTask = task().withSetAt(mapAll.apply(task().setAt()));
        Optional<Wait> mappedEndedWait = trigger.endedWait.map(wait -> wait.withStacks(mapAll));
        return new Turn(
                node,
                nanos,
                new Trigger(cause(), mappedTask, trigger.isDelivery, mappedEndedWait),
                sent,
                mapAll.apply(lines),
                lastBranch.flatMap(mapping),
                timeout.map(effect -> effect.withLines(mapping)),
                effects.stream().map(effect -> effect.withLines(mapping)).toList(),
                change,
                fields,
                mappedLogged,
                waitsFor.map(wait -> wait.withStacks(mapAll)));
    }
}
