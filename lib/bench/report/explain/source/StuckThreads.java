package bench.report.explain.source;

import module java.base;
import bench.base.text.Nouns;
import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.Message;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.node.stack.ThreadState.LockHolder;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.MessageIndex.Sent;
import bench.report.explain.source.SourceFiles.Line;

/**
 * Says where nodes are stuck at the end of a run. Idle workers wait, too, so a thread counts only if the journal shows
 * that its node has fallen silent, or has left a request unanswered that the thread was started for or has worked on.
 */
final class StuckThreads {

    /** A node that has sent other servers nothing for this long is silent. Most nodes retry within a second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final MessageIndex messages;
    private final SourceFiles files;

    /** By message, the turn that it has begun. */
    private final Map<Long, Turn> turns = new HashMap<>();

    /** Threads that do the same at the same line, and the line to quote for them. */
    private record Group(Kind kind, Line line, String lockHolder, Line quoted) {}

    StuckThreads(MessageIndex messages, SourceFiles files, List<Turn> allTurns) {
        this.messages = messages;
        this.files = files;
        Turn.joined(allTurns, Turn::cause).forEach(turn -> turn.message().ifPresent(id -> turns.putIfAbsent(id, turn)));
    }

    /** One excerpt for each place where threads are stuck. The likeliest causes come first. */
    List<SourceExcerpt> find(Map<String, List<ThreadState>> threadsByNode, Predicate<ThreadState> wanted) {
        Map<Group, List<String>> nodesByGroup = new LinkedHashMap<>();
        threadsByNode.forEach((node, threads) ->
                threads.stream()
                        .filter(wanted.and(isStuckOn(node)))
                        .forEach(thread ->
                                files.own(thread.stack()).stream()
                                        .findFirst()
                                        .ifPresent(line ->
                                                nodesByGroup
                                                        .computeIfAbsent(
                                                                new Group(
                                                                        thread.kind(),
                                                                        line,
                                                                        lockHolder(thread, line),
                                                                        abandonedLock(thread).orElse(line)),
                                                                _ -> new ArrayList<>())
                                                        .add(node))));
        return nodesByGroup.entrySet().stream()
                .sorted(
                        Comparator.<Map.Entry<Group, List<String>>>comparingInt(entry -> rank(entry.getKey().kind))
                                .thenComparingInt(entry -> -entry.getValue().size()))
                .map(entry -> files.quote(sentence(entry.getKey(), entry.getValue()), entry.getKey().quoted, List.of()))
                .toList();
    }

    private static int rank(Kind kind) {
        return switch (kind) {
            case RUNNING -> 0;
            case PUT -> 1;
            case TAKE, WAIT, SLEEP, INPUT -> 2;
            case LOCK -> 3; // mostly for a thread that is stuck elsewhere
        };
    }

    private Predicate<ThreadState> isStuckOn(String node) {
        List<Sent> requests =
                messages.all().stream()
                        .filter(sent ->
                                Message.isClient(sent.src()) && sent.dest().equals(node) && messages.wasReceived(sent))
                        .toList();
        List<Turn> unanswered =
                requests.stream()
                        .filter(sent -> messages.replyTo(sent).filter(reply -> !reply.isTimeout()).isEmpty())
                        .map(sent -> turns.get(sent.id()))
                        .filter(Objects::nonNull)
                        .toList();
        Set<Frame> unfinished =
                unanswered.stream()
                        .flatMap(this::withContinuations)
                        .flatMap(turn -> turn.lines().stream())
                        .collect(Collectors.toCollection(HashSet::new));
        requests.stream()
                .limit(1)
                .map(init -> turns.get(init.id()))
                .filter(Objects::nonNull)
                .filter(init -> init.fields().isEmpty())
                .forEach(init -> init.lines().forEach(unfinished::remove));
        boolean isSilent =
                messages.all().stream()
                        .filter(sent -> sent.src().equals(node) && !Message.isClient(sent.dest()))
                        .noneMatch(sent -> sent.nanos() > messages.endNanos() - SILENCE_NANOS);
        return thread ->
                messages.survived(node)
                        && switch (thread.kind()) {
                            case RUNNING -> true;
                            case LOCK, PUT -> isSilent || !unanswered.isEmpty();
                            case TAKE, WAIT, SLEEP, INPUT ->
                                    thread.origin() != Cause.UNKNOWN
                                            ? unanswered.stream().anyMatch(turn -> turn.cause().equals(thread.origin()))
                                            : files.own(thread.stack()).stream()
                                                    .map(files::frame)
                                                    .anyMatch(unfinished::contains);
                        };
    }

    /** A turn, and those that the replies to its messages have begun, and so on. */
    private Stream<Turn> withContinuations(Turn first) {
        List<Turn> all = new ArrayList<>(List.of(first));
        for (int i = 0; i < all.size(); i++) {
            all.get(i).sent().stream()
                    .flatMap(id -> messages.message(id).flatMap(messages::replyTo).stream())
                    .map(reply -> turns.get(reply.id()))
                    .filter(Objects::nonNull)
                    .forEach(all::add);
        }
        return all.stream();
    }

    /** @param nodes the node of each thread in the group */
    private String sentence(Group group, List<String> nodes) {
        String names = Nouns.list(nodes.stream().distinct().toList());
        String place = files.name(group.line);
        if (group.kind == Kind.RUNNING) {
            return "%s was running at %s when it was stopped, and did not wait.".formatted(names, place);
        }
        String purpose =
                switch (group.kind) {
                    case LOCK -> " for a lock" + group.lockHolder;
                    case PUT -> isGo(group.line) ? " to send on a channel" : " for room in a queue";
                    case TAKE -> isGo(group.line) ? " to receive from a channel" : " for an item of a queue";
                    case SLEEP -> " for time to pass";
                    case INPUT -> " for input";
                    case WAIT, RUNNING -> "";
                };
        return "At the end, %s of %s %s at %s%s."
                .formatted(
                        Nouns.count(nodes.size(), noun(group.line)),
                        names,
                        nodes.size() == 1 ? "waits" : "wait",
                        place,
                        purpose);
    }

    /** Where a thread that has ended took the lock that this one waits for. The bug is there. */
    private Optional<Line> abandonedLock(ThreadState thread) {
        return thread.holder()
                .filter(holder -> holder.status() == LockHolder.Status.ENDED)
                .flatMap(holder -> files.own(holder.lockedAt()).stream().findFirst());
    }

    /** A relative clause about the lock that a thread waits for; empty if its holder is not known. */
    private String lockHolder(ThreadState thread, Line waitsAt) {
        Optional<Line> lockedAt = thread.holder().flatMap(holder -> files.own(holder.lockedAt()).stream().findFirst());
        if (lockedAt.isEmpty()) {
            return "";
        }
        LockHolder holder = thread.holder().orElseThrow();
        return " that was locked %s by %s"
                .formatted(
                        lockedAt.get().equals(waitsAt) ? "there" : "at " + files.name(lockedAt.get()),
                        switch (holder.status()) {
                            case SAME_THREAD -> "the same " + noun(waitsAt);
                            case ALIVE ->
                                    "another "
                                            + noun(waitsAt)
                                            + files.own(holder.waitsAt()).stream()
                                                    .findFirst()
                                                    .map(line -> ", which waits at " + files.name(line))
                                                    .orElse("");
                            case ENDED -> "a " + noun(waitsAt) + " that has ended";
                        });
    }

    private static String noun(Line line) {
        return isGo(line) ? "goroutine" : line.file().toString().endsWith(".java") ? "handler" : "thread";
    }

    private static boolean isGo(Line line) {
        return line.file().toString().endsWith(".go");
    }
}
