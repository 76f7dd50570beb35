package bench.report.explain.source;

import module java.base;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Event;
import bench.net.Message;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.StuckThreadText.Place;
import bench.report.index.LinkedMessage;

/**
 * Says at which lines the threads of the nodes are stuck at the end of a run, for example: "At the end, 2 goroutines of
 * n1 wait at main.go:40 for a lock."
 *
 * <p>An idle worker also waits at the end, and is no bug. So a waiting thread counts only if the journal shows that
 * something is wrong: its node has fallen silent, or has left a client's request unanswered.
 */
final class StuckThreads {

    /** A node that has sent other servers nothing for this long is silent. Most nodes retry within a second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final MessageStacks messages;
    private final SourceFiles files;
    private final StuckThreadText text;

    /** For each message id, the turn in which its receiver handled it. A turn is a node's work up to its next wait. */
    private final Map<Long, Turn> turnsByMessage = new HashMap<>();

    /**
     * What the journal shows about a node at the end of the run.
     *
     * @param isSilent        whether it has stopped sending to other servers
     * @param unansweredTurns the turns in which it handled the client requests that it never answered
     * @param unansweredLines the lines that it has executed for those requests
     */
    private record Symptoms(boolean isSilent, List<Turn> unansweredTurns, Set<Frame> unansweredLines) {}

    StuckThreads(MessageStacks messages, SourceFiles files, List<Turn> turns) {
        this.messages = messages;
        this.files = files;
        this.text = new StuckThreadText(files);
        for (Turn turn : Turn.mergeConsecutive(turns, Turn::cause)) {
            turn.message().ifPresent(id -> turnsByMessage.putIfAbsent(id, turn));
        }
    }

    /** Returns one excerpt for each place where some of the wanted threads are stuck, the likeliest cause first. */
    List<SourceExcerpt> find(Map<String, List<ThreadState>> threadsByNode, Predicate<ThreadState> isWanted) {
        // A node is listed once for each of its threads at a place.
        Map<Place, List<String>> nodesByPlace = new LinkedHashMap<>();
        threadsByNode.forEach((node, threads) -> {
            for (Place place : placesOfStuckThreads(node, threads, isWanted)) {
                nodesByPlace.computeIfAbsent(place, _ -> new ArrayList<>()).add(node);
            }
        });

        Comparator<Place> byKind = Comparator.comparingInt(place -> rank(place.kind()));
        Comparator<Place> mostThreadsFirst = Comparator.comparingInt(place -> -nodesByPlace.get(place).size());
        return nodesByPlace.keySet().stream()
                .sorted(byKind.thenComparing(mostThreadsFirst))
                .map(place -> text.quote(place, nodesByPlace.get(place)))
                .toList();
    }

    /** Returns a lower number for a kind of thread that is more likely to be the cause. */
    private static int rank(Kind kind) {
        return switch (kind) {
            case RUNNING -> 0;
            case PUT -> 1;
            case TAKE, WAIT, SLEEP, INPUT -> 2;
            case LOCK -> 3; // the holder of the lock is usually stuck elsewhere
        };
    }

    /** Returns the place of each wanted thread of a node that is stuck in the user's code. */
    private List<Place> placesOfStuckThreads(String node, List<ThreadState> threads, Predicate<ThreadState> isWanted) {
        if (!ranUntilEnd(node)) {
            return List.of();
        }
        Symptoms symptoms = symptomsOf(node);
        List<Place> places = new ArrayList<>();
        for (ThreadState thread : threads) {
            if (isWanted.test(thread) && isStuck(thread, symptoms)) {
                text.placeOf(thread).ifPresent(places::add);
            }
        }
        return places;
    }

    private boolean isStuck(ThreadState thread, Symptoms symptoms) {
        return switch (thread.kind()) {
            case RUNNING -> true;
            case LOCK, PUT -> symptoms.isSilent || !symptoms.unansweredTurns.isEmpty();
            // Idle workers wait in these ways, too.
            case TAKE, WAIT, SLEEP, INPUT -> worksOnUnansweredRequest(thread, symptoms);
        };
    }

    /**
     * Whether a thread was started for a request that stayed unanswered. If it is not known what started the thread,
     * tests whether its stack has a line that was executed for such a request.
     */
    private boolean worksOnUnansweredRequest(ThreadState thread, Symptoms symptoms) {
        if (thread.origin() != Cause.UNKNOWN) {
            return symptoms.unansweredTurns.stream().anyMatch(turn -> turn.cause().equals(thread.origin()));
        }
        return files.userLines(thread.stack()).stream()
                .map(files::toShownFrame)
                .anyMatch(symptoms.unansweredLines::contains);
    }

    /** Whether the node ran until the end of the run. A kill at the time of the last event does not count. */
    private boolean ranUntilEnd(String node) {
        long endNanos = messages.run.endNanos();
        OptionalLong lastKillNanos =
                messages.run.nodeChanges(Event.State.KILLED).stream()
                        .filter(kill -> kill.event().node().equals(node))
                        .mapToLong(kill -> kill.moment().nanos())
                        .max();
        return lastKillNanos.orElse(endNanos) == endNanos;
    }

    private Symptoms symptomsOf(String node) {
        List<LinkedMessage> requests =
                messages.all().stream()
                        .filter(sent -> Message.isClient(sent.src()) && sent.dest().equals(node))
                        .filter(request -> request.arrival().isPresent())
                        .toList();
        List<Turn> unansweredTurns =
                requests.stream()
                        .filter(request -> !isAnswered(request))
                        .flatMap(request -> turnOf(request).stream())
                        .toList();

        Set<Frame> unansweredLines = new HashSet<>();
        for (Turn first : unansweredTurns) {
            withContinuations(first).forEach(turn -> unansweredLines.addAll(turn.lines()));
        }

        // A node's first request is init. A line that init has also executed, such as one in a main loop, says nothing
        // about an unanswered request. Such lines are removed only if the replay has not read the node's fields.
        Optional<Turn> init = requests.isEmpty() ? Optional.empty() : turnOf(requests.getFirst());
        if (init.isPresent() && init.get().fields().isEmpty()) {
            init.get().lines().forEach(unansweredLines::remove);
        }
        return new Symptoms(isSilent(node), unansweredTurns, unansweredLines);
    }

    /** Whether a request got a reply other than a timeout error. */
    private boolean isAnswered(LinkedMessage request) {
        Optional<LinkedMessage> reply = messages.replyTo(request);
        return reply.isPresent() && !reply.get().header().isTimeoutError();
    }

    private boolean isSilent(String node) {
        return messages.all().stream()
                .filter(sent -> sent.src().equals(node) && !Message.isClient(sent.dest()))
                .noneMatch(sent -> sent.nanos() > messages.run.endNanos() - SILENCE_NANOS);
    }

    private Optional<Turn> turnOf(LinkedMessage received) {
        return Optional.ofNullable(turnsByMessage.get(received.id()));
    }

    /** Returns a turn, the turns that handled the replies to its messages, those for their messages, and so on. */
    private List<Turn> withContinuations(Turn first) {
        List<Turn> turns = new ArrayList<>(List.of(first));
        for (int i = 0; i < turns.size(); i++) { // the list grows meanwhile
            for (long id : turns.get(i).sent()) {
                messages.message(id).flatMap(messages::replyTo).flatMap(this::turnOf).ifPresent(turns::add);
            }
        }
        return turns;
    }
}
