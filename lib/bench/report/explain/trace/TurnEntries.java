package bench.report.explain.trace;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.node.stack.Stall;
import bench.node.stack.Task;
import bench.node.stack.Wait;

/** Links the turns of a replay to the entries of a timeline, and makes entries of what the journal does not have. */
final class TurnEntries {
    private static final int FEW_STALLED_LINES = 3;

    /** The lines with which a program takes any message, such as its main loop. A script leaves that to the helper. */
    final Set<Frame> plumbing = new HashSet<>();
    /** The lines that a script executes before it gets init. */
    final SequencedSet<Frame> startLines = new LinkedHashSet<>();
    /** By line, the types of message for which it was executed. */
    final Map<Frame, Set<String>> typesByLine = new HashMap<>();
    /** By line, how many turns have executed it. */
    final Map<Frame, Integer> turnsByLine = new HashMap<>();
    /** The turns that have changed something or timed out, the waits, and the stalls in which their node went on. */
    final List<Entry.Replayed> active = new ArrayList<>();
    /** The timers that have executed lines, but have neither changed nor sent anything. */
    final List<Entry.Replayed> idle = new ArrayList<>();

    private final Timeline timeline;
    private final boolean hasOwnLoop;
    private final Map<Entry.Replayed, ThreadStall> threadStalls = new LinkedHashMap<>();
    /** By message, what its receiver did for it when it arrived. */
    private final Map<Entry, Turn> deliveries = new HashMap<>();
    /** By message or log line, the turn that it came from. */
    private final Map<Entry, Turn> senders = new HashMap<>();
    private final Map<Entry, Set<Frame>> furtherLines = new HashMap<>();
    private final Map<Long, List<Entry.Log>> logsByTime = new HashMap<>();
    /** By the trigger of each turn, where that stands. A joined turn has the trigger of its first part. */
    private final Map<Turn.Trigger, Place> places = new IdentityHashMap<>();

    /** @param order rises from turn to turn */
    private record Place(Entry.Moment moment, int order) { }

    TurnEntries(Timeline timeline, Replay replay) {
        this.timeline = timeline;
        this.hasOwnLoop = replay.hasOwnLoop();
        for (Entry entry : timeline.entries) {
            if (entry instanceof Entry.Log log) {
                logsByTime.computeIfAbsent(log.nanos(), _ -> new ArrayList<>()).add(log);
            }
        }
        place(replay.turns());
        Map<String, NavigableSet<Long>> turnTimes = new HashMap<>();
        for (Turn turn : Turn.joined(replay.turns(), Turn::attribution)) {
            turnTimes.computeIfAbsent(turn.node(), _ -> new TreeSet<>()).add(turn.nanos());
            outputOf(turn).forEach(entry -> senders.put(entry, turn));
            turn.lines().forEach(line -> turnsByLine.merge(line, 1, Integer::sum));
            if (turn.cause() == Cause.START) {
                startLines.addAll(turn.lines());
            } else {
                deliveredIn(turn).filter(message -> isForMessage(turn, message))
                        .ifPresentOrElse(message -> link(message, turn), () -> addOwnEntry(turn));
            }
        }
        if (hasOwnLoop) { // a line that registers a lambda also runs it, and must not look like a part of the loop
            replay.turns().stream().filter(turn -> turn.cause() != Cause.START)
                    .forEach(turn -> turn.lines().forEach(startLines::remove));
        }
        addThreadStalls();
        replay.stalls().stream().filter(stall -> !stall.stack().isEmpty() && !turnTimes
                        .getOrDefault(stall.node(), new TreeSet<>())
                        .subSet(stall.beginNanos(), false, stall.endNanos(), false).isEmpty())
                .forEach(this::addStall);
    }

    /** What a node did at this entry. */
    Optional<Turn> turnAt(Entry entry) {
        return entry instanceof Entry.Replayed replayed && replayed.activity instanceof Entry.Runs(Turn turn)
                ? Optional.of(turn) : Optional.ofNullable(deliveries.get(entry));
    }

    /** Whether an event is known to have left its node as it was. */
    boolean isInert(Entry entry) {
        return turnAt(entry).filter(turn -> turn.change() == Turn.Change.NONE).isPresent();
    }

    /** The turn in which a message was sent, or a line was logged. */
    Optional<Turn> senderOf(Entry entry) {
        return Optional.ofNullable(senders.get(entry));
    }

    /** The lines that led to a wait or to a timer's message, and those that a handler has executed after a wait. */
    Set<Frame> furtherLinesOf(Entry entry) {
        return furtherLines.getOrDefault(entry, Set.of());
    }

    /** A turn stands before its output, or else behind its cause and what its node did last. Its wait follows it. */
    private void place(List<Turn> turns) {
        WaitGraph waits = new WaitGraph();
        Map<String, Long> nextPositions = new HashMap<>();
        Map<Map.Entry<String, Task>, Set<Frame>> linesOfTask = new HashMap<>();
        int order = 0;
        for (int i = 0; i < turns.size(); i++) {
            Turn turn = turns.get(i);
            List<Entry> output = outputOf(turn);
            long earliest = Math.max(nextPositions.getOrDefault(turn.node(), 0L),
                    deliveredIn(turn).map(it -> it.position() + 1).orElseGet(() -> timeline.positionAt(turn.nanos())));
            Entry.Moment begin = output.isEmpty() ? new Entry.Moment(earliest, turn.nanos()) : output.getFirst().begin;
            long next = output.isEmpty() ? earliest : output.getLast().begin.position() + 1;
            nextPositions.put(turn.node(), next);
            places.put(turn.trigger(), new Place(begin, order++));
            waits.add(turn);
            linesOfTask.merge(Map.entry(turn.node(), turn.task()), new LinkedHashSet<>(turn.lines()),
                    (earlier, own) -> Stream.concat(earlier.stream(), own.stream())
                            .collect(Collectors.toCollection(LinkedHashSet::new)));
            Entry.Moment end = new Entry.Moment(next, begin.nanos());
            Owner owner = timeline.ownerOf(turn.attribution().owner());
            if (ThreadStall.following(turns, i).orElse(null) instanceof ThreadStall it) {
                var entry = new Entry.Replayed(turn.node(), end, order++, owner, new Entry.Stalls(it.stall()));
                threadStalls.put(entry, it);
                if (!(turn.task().origin() instanceof Cause.Arrival)) { // no message has a step for these lines
                    furtherLines.put(entry, linesOfTask.get(Map.entry(turn.node(), turn.task())));
                }
            } else if (turn.waitsFor().filter(TurnEntries::isWorthAStep).isPresent()
                    && !waits.from(turn).endsWithStall()) {
                active.add(new Entry.Replayed(turn.node(), end, order++, owner, new Entry.Waits(waits.from(turn))));
                furtherLines.put(active.getLast(), linesOfTask.get(Map.entry(turn.node(), turn.task())));
            }
        }
    }

    /** The messages of a call show that its task waits, and the times show a sleep. */
    private static boolean isWorthAStep(Wait wait) {
        return wait.target() instanceof Wait.Lock || wait.target() instanceof Wait.BlockingSleep;
    }

    private List<Entry> outputOf(Turn turn) {
        Stream<Entry.Log> logs = logsByTime.getOrDefault(turn.nanos(), List.of()).stream()
                .filter(log -> log.src.equals(turn.node()) && turn.logged().containsKey(log.event.line()));
        return Stream.<Entry>concat(logs, turn.sent().stream().flatMap(id -> timeline.message(id).stream()))
                .sorted(Comparator.comparingLong(entry -> entry.begin.position())).toList();
    }

    /** The message, or its duplicate, whose arrival has led to a turn at once. */
    private Optional<MessageEntry> deliveredIn(Turn turn) {
        return !turn.trigger().isDelivery() ? Optional.empty() : timeline.message(turn.cause())
                .map(first -> first.duplicate.filter(copy -> copy.nanos() <= turn.nanos()).orElse(first));
    }

    /** False if the handler of the message has only woken the task of this turn, as by releasing a lock. */
    private boolean isForMessage(Turn turn, MessageEntry message) {
        return deliveries.getOrDefault(message, turn).attribution().equals(turn.attribution())
                || message.request.isPresent() && timeline.ownerOf(turn.attribution().owner()).equals(message.owner);
    }

    private void link(MessageEntry message, Turn turn) {
        deliveries.merge(message, turn, Turn::followedBy);
        if (!message.isInit()) {
            turn.lines().forEach(line -> typesByLine.computeIfAbsent(line, _ -> new HashSet<>()).add(message.type()));
        } else if (turn.fields().isEmpty() || hasOwnLoop) {
            plumbing.addAll(turn.lines());
        }
    }

    private void addOwnEntry(Turn turn) {
        Place place = places.get(turn.trigger());
        Cause owner = turn.attribution().owner();
        Entry.Replayed entry = new Entry.Replayed(turn.node(), place.moment, place.order, timeline.ownerOf(owner),
                new Entry.Runs(turn));
        if (!turn.effects().isEmpty() || turn.timeout().isPresent()) {
            active.add(entry);
            return;
        }
        List<? extends Entry> heirs = turn.sent().isEmpty() ? timeline.message(owner).stream().toList()
                : outputOf(turn);
        heirs.forEach(heir -> furtherLines.computeIfAbsent(heir, _ -> new LinkedHashSet<>())
                .addAll(Stream.concat(turn.task().setAt().stream().limit(1), turn.lines().stream()).toList()));
        boolean isPart = turn.followsStall() || turn.waitsFor().filter(Wait::isStall).isPresent();
        boolean mayMatter = !isPart && (timeline.nodeCount() > 1 || turn.task().equals(Task.UNKNOWN));
        if (turn.sent().isEmpty() && turn.message().isEmpty() && mayMatter && !plumbing.containsAll(turn.lines())) {
            idle.add(entry);
        }
    }

    /** If threads stall at only a few lines, each of those is needed, and so gets a step. */
    private void addThreadStalls() {
        Map<Frame, List<Entry.Replayed>> byLine = threadStalls.keySet().stream().collect(Collectors.groupingBy(
                entry -> threadStalls.get(entry).stall().stack().getFirst(), LinkedHashMap::new, Collectors.toList()));
        for (List<Entry.Replayed> atLine : byLine.values()) {
            List<Entry.Replayed> shown = atLine.stream().filter(it -> threadStalls.get(it).matters(plumbing)).toList();
            active.addAll(!shown.isEmpty() || byLine.size() > FEW_STALLED_LINES ? shown
                    : atLine.stream().filter(it -> threadStalls.get(it).letsAnotherRun()).toList());
        }
    }

    private void addStall(Stall stall) {
        Entry.Moment begin = new Entry.Moment(timeline.positionAt(stall.beginNanos() + 1), stall.beginNanos());
        active.add(new Entry.Replayed(stall.node(), begin, places.size() + active.size(),
                timeline.ownerOf(stall.origin()), new Entry.Stalls(stall)));
    }
}
