package bench.search.exhaustive;

import module java.base;
import bench.base.Deadline;
import bench.check.Status;
import bench.engine.CostModel;
import bench.engine.sim.Player;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.net.nemesis.Fates.Mishap;
import bench.net.nemesis.Faults;
import bench.run.Plan;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.run.simulation.StartTimes;
import bench.search.exhaustive.ExhaustiveResult.Level;
import bench.search.pool.SimulationPool;

/**
 * Plays every run of a scenario in which a few messages are lost or late: first the run without any, then all runs with
 * one such message, with two, and so on. A late message comes after a step of its receiver, and each later step is
 * tried. So its receiver sees it in every order. (The field calls this bounded model checking without stored states.)
 *
 * <p>A node cannot be copied in the middle of a run, so each run begins at the start. The choices of a run are made in
 * the order of time: a message is taken away when it is sent, and it may be given back at a later moment. A run shows
 * which choices can follow its own last one. So the runs form a tree, and each is reached once.
 *
 * <p>Messages are lost or late only while Maelstrom would inject faults: once all nodes have started, and up to the
 * quiet period before the final operations, or up to the end of the last operation.
 *
 * @param options    the scenario's, with its plan
 * @param deadline   says when to stop
 * @param costs      calculates the work of a run, of which the deadline is told
 * @param progress   told after each run what has been played of its level, by one thread at a time
 */
public record Exhaustive(SimulationPool pool, TestOptions options, Deadline deadline, CostModel costs,
                         Consumer<Level> progress) {

    /**
     * Runs the search. If all messages are sent too shortly before the final operations to be lost or late, it searches
     * again with these operations moved back.
     *
     * @param mostMessages how many messages may be lost or late in one run
     */
    public ExhaustiveResult explore(int mostMessages) throws InterruptedException {
        ExhaustiveResult result = explore(mostMessages, false);
        if (!result.isEmpty()) {
            return result;
        }
        Plan later = options.plan().withLaterEnd(Faults.RECOVERY_NANOS);
        return new Exhaustive(pool, options.withPlan(later), deadline, costs, progress).explore(mostMessages, true);
    }

    private ExhaustiveResult explore(int mostMessages, boolean hasLaterEnd) throws InterruptedException {
        Search first = new Search(0);
        Search last = first;
        List<Level> levels = new ArrayList<>(List.of(first.run()));
        while (levels.getLast().isComplete() && levels.getLast().runs() > 0 && levels.size() <= mostMessages) {
            last = new Search(levels.size());
            levels.add(last.run());
        }
        return new ExhaustiveResult(first.choices, first.sent, List.copyOf(levels),
                Optional.ofNullable(last.counterexample), hasLaterEnd);
    }

    /** Plays all runs with one number of messages lost or late. The threads share its numbered branches. */
    private final class Search {

        private final int messages;
        private long runs;
        private long undecided;
        /** How many messages can be lost or late in the last run. */
        private int choices;
        /** How many messages there are in the last run. */
        private int sent;
        private boolean timeIsOver;
        private ExhaustiveResult.Counterexample counterexample;
        private long failingBranch = Long.MAX_VALUE;

        private Search(int messages) {
            this.messages = messages;
        }

        /** Plays the runs. It can be called only once. */
        private Level run() throws InterruptedException {
            pool.map(IntStream.range(0, pool.size()).boxed().toList(),
                    (player, share) -> new Worker(this, player, share).run());
            return level();
        }

        private Level level() {
            return new Level(messages, runs, undecided, !timeIsOver && counterexample == null);
        }

        /** Branches with a smaller number than the failing one go on, so every search finds the same run. */
        private synchronized boolean isOver(long branch) {
            timeIsOver |= deadline.hasPassed();
            return timeIsOver || branch >= failingBranch;
        }

        private synchronized void take(long branch, Plan plan, RunResult run, int choicesLeft, int messagesSent) {
            choices = choicesLeft;
            sent = messagesSent;
            Reason reason = run.inSearchOf(options).reason();
            runs++;
            deadline.countWork(costs.workMillis(run));
            if (reason.ending() == Status.UNKNOWN) {
                undecided++;
            } else if (!reason.isValid() && branch < failingBranch) {
                failingBranch = branch;
                counterexample = new ExhaustiveResult.Counterexample(plan, reason);
            }
            progress.accept(level());
        }
    }

    /** One thread. All of them play the short runs that lead to branches, and each takes its share of these. */
    private final class Worker {

        private final Search search;
        private final Player player;
        private final int share;
        private long branches;

        private Worker(Search search, Player player, int share) {
            this.search = search;
            this.player = player;
            this.share = share;
        }

        private Void run() {
            if (search.messages > 0 || isMine()) {
                explore(Choices.Branch.NONE, search.messages);
            }
            return null;
        }

        private boolean isMine() {
            return branches++ % pool.size() == share;
        }

        /** @param left how many more messages will be taken away */
        private void explore(Choices.Branch branch, int left) {
            if (search.isOver(branches)) {
                return;
            }
            Plan plan = plan(branch);
            Choices choices = new Choices();
            RunResult run = player.play(options.withPlan(plan), choices);
            long endNanos = Math.min(options.plan().finalNanos() - Faults.RECOVERY_NANOS, choices.endNanos);
            long beginNanos = Math.max(branch.nanos(), StartTimes.lastNanos(options));
            List<Choices.Arrival> sent = choices.arrivals(branch.id(), beginNanos, endNanos);
            if (left == 0) {
                search.take(branches, plan, run, sent.size(), choices.count());
            }
            for (Choices.Arrival lost : branch.lost()) {
                choices.returns(lost, branch.nanos(), endNanos)
                        .forEach(nanos -> explore(branch.delaying(lost, nanos), left));
            }
            for (Choices.Arrival message : sent) {
                if (left > 1 || left == 1 && isMine()) {
                    explore(branch.losing(message), left - 1);
                }
            }
        }

        private Plan plan(Choices.Branch branch) {
            List<Mishap> mishaps = new ArrayList<>(options.plan().numberedFaults());
            mishaps.addAll(branch.mishaps());
            return options.plan().withNumberedFaults(mishaps);
        }
    }

    /**
     * Records what could have gone otherwise in a run: the messages that could have been lost, and the moments at which
     * a lost one could still have come.
     *
     * <p>Messages from and to clients are not among them. Maelstrom neither loses nor delays these, so a node may rely
     * on that.
     */
    private static final class Choices implements Journal {

        /** A late message comes this soon after a step of its receiver: before the next one, unless that is as near. */
        private static final long AFTERWARDS_NANOS = 1_000;

        private final Map<String, Long> counts = new HashMap<>();
        private final Map<Long, Arrival> underWay = new HashMap<>();
        private final SortedSet<Arrival> arrivals = new TreeSet<>(Comparator.comparingLong(Arrival::id));
        private final Map<String, TreeSet<Long>> steps = new HashMap<>();
        /** When the last operation ended. */
        long endNanos;

        /** A message that arrived, with its number in the network, which grows with time, and how to lose it. */
        record Arrival(long id, Mishap.Loss loss, long sentNanos, long arrivedNanos) {

            private Arrival at(long nanos) {
                return new Arrival(id, loss, sentNanos, nanos);
            }
        }

        @Override
        public void record(long nanos, Event event) {
            switch (event) {
                case Event.Send(long id, String src, String dest, _, _, _, _) -> {
                    step(src, nanos);
                    if (Message.isBetweenServers(src, dest)) {
                        long number = counts.merge(src + " " + dest, 1L, Long::sum);
                        underWay.put(id, new Arrival(id, new Mishap.Loss(src, dest, number), nanos, nanos));
                    }
                }
                case Event.Recv(long id, _, String dest) -> {
                    step(dest, nanos);
                    if (underWay.containsKey(id)) {
                        arrivals.add(underWay.remove(id).at(nanos));
                    }
                }
                case Event.Log(String node, _, _, _) -> step(node, nanos);
                case Event.Operation(Op op, _, _) -> endNanos = op.isInvoke() ? endNanos : nanos;
                default -> { }
            }
        }

        /** To receive, send or log something is a step, and what comes before a step may change it. */
        private void step(String who, long nanos) {
            steps.computeIfAbsent(who, _ -> new TreeSet<>()).add(nanos);
        }

        /**
         * The messages that were sent after the one with this number and between these times, in the order of sending.
         */
        List<Arrival> arrivals(long id, long fromNanos, long toNanos) {
            return arrivals.stream().filter(arrival ->
                    arrival.id > id && arrival.sentNanos >= fromNanos && arrival.sentNanos <= toNanos).toList();
        }

        /** How many messages between nodes and services arrived. */
        int count() {
            return arrivals.size();
        }

        /** The moments just after each step that its receiver did later than this message could arrive. */
        List<Long> returns(Arrival lost, long fromNanos, long toNanos) {
            return steps.getOrDefault(lost.loss.dest(), new TreeSet<>()).stream()
                    .filter(nanos -> nanos > lost.arrivedNanos && nanos >= fromNanos && nanos <= toNanos)
                    .map(nanos -> nanos + AFTERWARDS_NANOS).toList();
        }

        /**
         * The choices that make a run, in the order of time: messages that are taken away, and some that are given back
         * later. It knows the last choice, the last message that was taken away (-1 for none), and those that are still
         * lost.
         */
        record Branch(List<Mishap> mishaps, long nanos, long id, List<Arrival> lost) {

            static final Branch NONE = new Branch(List.of(), 0, -1, List.of());

            /** The same, and then a message is taken away. */
            Branch losing(Arrival message) {
                return new Branch(with(mishaps, message.loss), message.sentNanos(), message.id(), with(lost, message));
            }

            /** The same, and then a lost message is given back. */
            Branch delaying(Arrival message, long untilNanos) {
                Mishap loss = message.loss;
                Mishap delay = new Mishap.Delay(loss.src(), loss.dest(), loss.number(), untilNanos);
                return new Branch(with(without(mishaps, loss), delay), untilNanos, id, without(lost, message));
            }

            private static <T> List<T> with(List<T> list, T element) {
                List<T> more = new ArrayList<>(list);
                more.add(element);
                return more;
            }

            private static <T> List<T> without(List<T> list, T element) {
                return list.stream().filter(each -> !each.equals(element)).toList();
            }
        }
    }
}
