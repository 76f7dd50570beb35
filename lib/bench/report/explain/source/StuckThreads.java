package bench.report.explain.source;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Event;
import bench.net.Message;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.node.stack.ThreadState.LockHolder;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceFiles.Line;
import bench.report.index.LinkedMessage;

/**
 * Says at which lines the threads of the nodes are stuck at the end of a run, for example: "At the end, 2 goroutines of
 * n1 wait at main.go:40 for a lock that was locked at main.go:31 by a goroutine that has ended."
 *
 * <p>An idle worker also waits at the end, and is no bug. So a waiting thread counts only if the journal shows that
 * something is wrong: its node has fallen silent, or has left a client's request unanswered.
 */
final class StuckThreads {

    /** A node that has sent other servers nothing for this long is silent. Most nodes retry within a second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final MessageStacks messages;
    private final SourceFiles files;

    /** For each message id, the turn in which its receiver handled it. */
    private final Map<Long, Turn> turnsByMessage = new HashMap<>();

    /**
     * What the journal shows about a node at the end of the run.
     *
     * @param isSilent        whether it has stopped sending to other servers
     * @param unansweredTurns the turns in which it handled the client requests that it never answered
     * @param unansweredLines the lines that it has executed for those requests
     */
    private record Symptoms(boolean isSilent, List<Turn> unansweredTurns, Set<Frame> unansweredLines) {}

    /**
     * A place where threads are stuck in the same way. All of them are described in one sentence.
     *
     * @param line         where the threads wait
     * @param holderClause says who holds the lock that they wait for; empty if there is none, or if that is not known
     * @param quotedLine   the line to show: where an abandoned lock was taken, or else where the threads wait
     */
    private record Place(Kind kind, Line line, String holderClause, Line quotedLine) {}

    StuckThreads(MessageStacks messages, SourceFiles files, List<Turn> turns) {
        this.messages = messages;
        this.files = files;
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
                .map(place -> files.quote(describe(place, nodesByPlace.get(place)), place.quotedLine, List.of()))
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
                placeOf(thread).ifPresent(places::add);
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

    // ---- the places, in the terms of their language ----

    /** Returns where a thread is stuck. Empty if its stack has no line of the user's code. */
    private Optional<Place> placeOf(ThreadState thread) {
        Optional<Line> waitsAt = innermostUserLine(thread.stack());
        if (waitsAt.isEmpty()) {
            return Optional.empty();
        }
        Line line = waitsAt.get();
        String holderClause = describeLockHolder(thread, line);
        return Optional.of(new Place(thread.kind(), line, holderClause, whereLockWasAbandoned(thread).orElse(line)));
    }

    /** Returns where the lock that a thread waits for was taken, if its holder has ended. The bug is there. */
    private Optional<Line> whereLockWasAbandoned(ThreadState thread) {
        return thread.holder()
                .filter(holder -> holder.status() == LockHolder.Status.ENDED)
                .flatMap(holder -> innermostUserLine(holder.lockedAt()));
    }

    private Optional<Line> innermostUserLine(List<Frame> stack) {
        return files.userLines(stack).stream().findFirst();
    }

    /** Returns the sentence about a place. The list has the node of each thread that is stuck there. */
    private String describe(Place place, List<String> nodes) {
        String nodeNames = Nouns.list(nodes.stream().distinct().toList());
        String lineName = files.describeLocation(place.line);
        if (place.kind == Kind.RUNNING) {
            return "%s was running at %s when it was stopped, and did not wait.".formatted(nodeNames, lineName);
        }

        String threads = Nouns.count(nodes.size(), threadNoun(place.line));
        String verb = nodes.size() == 1 ? "waits" : "wait";
        String purpose =
                switch (place.kind) {
                    case LOCK -> " for a lock" + place.holderClause;
                    case PUT -> isGo(place.line) ? " to send on a channel" : " for room in a queue";
                    case TAKE -> isGo(place.line) ? " to receive from a channel" : " for an item of a queue";
                    case SLEEP -> " for time to pass";
                    case INPUT -> " for input";
                    case WAIT, RUNNING -> "";
                };
        return "At the end, %s of %s %s at %s%s.".formatted(threads, nodeNames, verb, lineName, purpose);
    }

    /** Returns a relative clause about the lock that a thread waits for, or "" if its holder is not known. */
    private String describeLockHolder(ThreadState thread, Line waitsAt) {
        if (thread.holder().isEmpty()) {
            return "";
        }
        LockHolder holder = thread.holder().get();
        Optional<Line> lockedAt = innermostUserLine(holder.lockedAt());
        if (lockedAt.isEmpty()) {
            return "";
        }

        String where = lockedAt.get().equals(waitsAt) ? "there" : "at " + files.describeLocation(lockedAt.get());
        String noun = threadNoun(waitsAt);
        String byWhom =
                switch (holder.status()) {
                    case SAME_THREAD -> "the same " + noun;
                    case ALIVE -> "another " + noun + describeWaitOf(holder);
                    case ENDED -> "a " + noun + " that has ended";
                };
        return " that was locked %s by %s".formatted(where, byWhom);
    }

    private String describeWaitOf(LockHolder holder) {
        return innermostUserLine(holder.waitsAt())
                .map(line -> ", which waits at " + files.describeLocation(line))
                .orElse("");
    }

    /** Returns what a thread is called in the language of this line. */
    private static String threadNoun(Line line) {
        if (isGo(line)) {
            return "goroutine";
        }
        return line.file().toString().endsWith(".java") ? "handler" : "thread";
    }

    private static boolean isGo(Line line) {
        return line.file().toString().endsWith(".go");
    }
}
