package bench.engine.replay;

import module java.base;
import bench.finding.Frame;
import bench.history.Attribution;
import bench.history.Cause;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/**
 * What one task of a node did in a replay, from the moment at which something woke it until it waited or ended.
 *
 * @param sent       the numbers of the messages that it sent; -1 for a line that the network refused
 * @param lines      those that it executed, each once; none if the language does not report them
 * @param lastBranch the last of them that decided between branches
 * @param timeout    the rpc whose time ran out
 * @param effects    changes of fields, files that shrank, exceptions that it caught, and timers that it cancelled
 * @param fields     the text of each field afterwards; empty if they were not read
 * @param logged     the line that logged each text
 * @param waitsFor   what it waits for afterwards; empty if it has ended, or if its node does not report that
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
     * @param isDelivery whether its cause is a message that has arrived just now, and has not lain in the inbox
     * @param endedWait  what its task had waited for
     */
    public record Trigger(Cause cause, Task task, boolean isDelivery, Optional<Wait> endedWait) {
        static final Trigger START = new Trigger(Cause.START, Task.UNKNOWN, false, Optional.empty());
    }

    /** Whether it has changed the node's fields or timers, or even a file. That is unknown unless all were read. */
    public enum Change {
        NONE,
        UNKNOWN,
        SOME,
        FILE
    }

    /**
     * @param subject what is affected, such as {@code n0.seen}
     * @param text    such as {@code n0.seen: +7}
     * @param change  empty unless it affects a field or a file
     */
    public record Effect(String subject, String text, Optional<Frame> line, Optional<Snapshot.Change> change) {

        Effect(String subject, String text, Optional<Frame> line) {
            this(subject, text, line, Optional.empty());
        }

        private boolean isUndoneBy(Effect later) {
            return change.orElse(null) instanceof Snapshot.Change put
                    && put.isOfItems()
                    && put.removed().isEmpty()
                    && later.change.orElse(null) instanceof Snapshot.Change take
                    && take.added().isEmpty()
                    && subject.equals(later.subject)
                    && put.added().equals(take.removed());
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

    public boolean followsStall() {
        return trigger.endedWait.filter(Wait::isStall).isPresent();
    }

    public Attribution attribution() {
        return new Attribution(cause(), task().origin());
    }

    /** The number of the message that woke its node, if one did. */
    public OptionalLong message() {
        return cause() instanceof Cause.Arrival(long id) ? OptionalLong.of(id) : OptionalLong.empty();
    }

    /** Joins the turns that a node takes in a row, at one moment, if they are equal in this respect. */
    public static List<Turn> joined(List<Turn> turns, Function<Turn, ?> respect) {
        List<Turn> joined = new ArrayList<>();
        Map<String, Integer> lastOfNode = new HashMap<>();
        for (Turn next : turns) {
            if (lastOfNode.get(next.node) instanceof Integer last
                    && joined.get(last).nanos == next.nanos
                    && respect.apply(joined.get(last)).equals(respect.apply(next))) {
                joined.set(last, joined.get(last).followedBy(next));
            } else {
                lastOfNode.put(next.node, joined.size());
                joined.add(next);
            }
        }
        return joined;
    }

    /**
     * Joins each turn that takes something out of a field with the turn that has put it there and so woken it, and
     * leaves both changes out. A queue between two threads then shows no more than a call would.
     */
    public static List<Turn> withoutQueueing(List<Turn> turns) {
        List<Turn> result = new ArrayList<>();
        for (Turn turn : turns) {
            boolean isJoined = false;
            for (int i = result.size() - 1; i >= 0 && !isJoined && result.get(i).nanos == turn.nanos; i--) {
                Turn earlier = result.get(i);
                List<Effect> queueing = earlier.queueingTo(turn);
                isJoined = !queueing.isEmpty();
                if (isJoined) {
                    result.set(i, earlier.followedBy(turn).without(queueing));
                }
            }
            if (!isJoined) {
                result.add(turn);
            }
        }
        return result;
    }

    private List<Effect> queueingTo(Turn next) {
        boolean wakes = node.equals(next.node) && cause().equals(next.cause()) && !next.followsStall();
        return effects.stream()
                .filter(_ -> wakes)
                .flatMap(put -> next.effects.stream().filter(put::isUndoneBy).flatMap(take -> Stream.of(put, take)))
                .toList();
    }

    private Turn without(List<Effect> some) {
        return new Turn(
                node,
                nanos,
                trigger,
                sent,
                lines,
                lastBranch,
                timeout,
                effects.stream().filter(effect -> !some.contains(effect)).toList(),
                change,
                fields,
                logged,
                waitsFor);
    }

    public Turn followedBy(Turn next) {
        Map<String, Frame> allLogged = new HashMap<>(logged);
        allLogged.putAll(next.logged);
        return new Turn(
                node,
                nanos,
                trigger,
                both(sent, next.sent),
                both(lines, next.lines),
                next.lastBranch.or(() -> lastBranch),
                timeout.or(next::timeout),
                Stream.concat(effects.stream(), next.effects.stream()).toList(),
                Collections.max(List.of(change, next.change)),
                next.fields.or(() -> fields),
                allLogged,
                next.waitsFor);
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** Replaces each line, or leaves it out. */
    public Turn withLines(Function<Frame, Optional<Frame>> mapping) {
        Map<String, Frame> mapped = new HashMap<>();
        logged.forEach((text, line) -> mapping.apply(line).ifPresent(own -> mapped.put(text, own)));
        UnaryOperator<List<Frame>> all = stack -> stack.stream().flatMap(line -> mapping.apply(line).stream()).toList();
        UnaryOperator<Wait> ofWait = wait -> wait.withStacks(all);
        Trigger start =
                new Trigger(
                        cause(),
                        task().with(all.apply(task().setAt())),
                        trigger.isDelivery,
                        trigger.endedWait.map(ofWait));
        return new Turn(
                node,
                nanos,
                start,
                sent,
                all.apply(lines),
                lastBranch.flatMap(mapping),
                timeout.map(effect -> effect.withLines(mapping)),
                effects.stream().map(effect -> effect.withLines(mapping)).toList(),
                change,
                fields,
                mapped,
                waitsFor.map(ofWait));
    }
}
