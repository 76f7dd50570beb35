package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Cause;
import bench.net.Message;
import bench.node.NodeContext;
import bench.node.stack.LineListener;
import bench.node.stack.StackListener;
import bench.node.stack.Task;
import bench.node.stack.ThreadState;
import bench.node.stack.Wait;

/**
 * Follows which request each thread of a node works for: a thread passes that on when it starts another one, or puts
 * work into a queue. In a replay, it also reports lines, waits and stalls, and who holds each lock.
 */
public final class ThreadObserver implements LineListener {
    /** Further objects of the start are mostly messages and the parts of those before. */
    private static final int MAX_ROOTS = 50;

    private static final long UNKNOWN_HOLDER = -1;

    private final ThreadedNode node;
    private final Optional<StackListener> replay;
    private final Map<Object, Handover> handovers = new IdentityHashMap<>();
    private final Map<Object, Hold> holds = new IdentityHashMap<>();

    /** For a thread whose last wait was for a lock, who had that when the wait was reported. */
    private final Map<Fiber, Hold> awaited = new HashMap<>();

    private final Map<Fiber, List<Frame>> waitsAt = new HashMap<>();

    /** Where a thread's work was made, if that is a line that another thread has queued for it to print. */
    private final Map<Fiber, List<Frame>> queuedAt = new HashMap<>();

    private final List<Object> roots = new ArrayList<>();
    private Optional<Frame> lastLine = Optional.empty();
    private boolean hasRead;

    /** @param stack empty outside a replay */
    private record Handover(Task giver, long nanos, boolean isScheduled, List<Frame> stack) {}

    private record Hold(Fiber holder, List<Frame> stack) {}

    ThreadObserver(ThreadedNode node, NodeContext around) {
        this.node = node;
        this.replay = around.stacks();
    }

    // ---- tasks ----

    /** A library's own kind of thread serves whoever comes, and not the request that happened to start it. */
    void starts(Fiber child) {
        Fiber parent = node.scheduler.running();
        Class<?> type = child.thread.getClass();
        boolean inherits = type == NodeThread.class || node.stack.program().isOwn(type.getName());
        child.cause = parent.cause;
        child.task = new Task(child.number, parent.number, inherits ? parent.task.origin() : Cause.UNKNOWN, List.of());
    }

    void runs(Fiber fiber) {
        lastLine = Optional.empty();
        node.attributeTo(fiber);
    }

    void reads(Message message) {
        hasRead = true;
        replay.ifPresent(StackListener::readsInOwnLoop);
        Fiber fiber = node.scheduler.running();
        fiber.cause = new Cause.Arrival(message.id());
        assign(fiber, new Task(fiber.number, Task.UNKNOWN.number(), fiber.cause, List.of()));
    }

    /** A periodic task keeps the line that first scheduled it. */
    public void handOver(Object work, boolean isScheduled) {
        if (!isScheduled || !handovers.containsKey(work)) {
            handovers.put(work, new Handover(node.scheduler.running().task, node.now(), isScheduled, here()));
        }
    }

    public void takeOver(Object work) {
        if (!(handovers.get(work) instanceof Handover handover)) {
            return;
        }
        Fiber fiber = node.scheduler.running();
        boolean isTimer = handover.isScheduled && node.now() > handover.nanos;
        if (!handover.isScheduled) {
            handovers.remove(work);
        }
        replay.ifPresent(_ -> queuedAt.put(fiber, work instanceof Runnable ? List.of() : handover.stack));
        assign(
                fiber,
                new Task(
                        fiber.number,
                        handover.giver.number(),
                        isTimer ? Cause.TIMER : handover.giver.origin(),
                        isTimer ? handover.stack : List.of()));
    }

    private void assign(Fiber fiber, Task task) {
        fiber.task = task;
        fiber.progress = new ThreadProgress(node.now());
        runs(fiber);
    }

    // ---- what only a replay records ----

    private List<Frame> here() {
        if (replay.isEmpty()) {
            return List.of();
        }
        replay.get().lines().readsStack();
        return node.stack.here();
    }

    /** The objects that the program has made before it read its first message, the outermost first. */
    List<Object> roots() {
        return roots;
    }

    public void constructed(Object object) {
        if (!hasRead && roots.size() < MAX_ROOTS && !(object instanceof Enum<?>)) {
            roots.addFirst(object);
        }
    }

    public void setHeld(Object lock, boolean isHeld) {
        Fiber fiber = node.scheduler.running();
        fiber.progress.hasJustUnlocked = !isHeld;
        if (replay.isPresent()) {
            holds.compute(lock, (_, _) -> isHeld ? new Hold(fiber, here()) : null);
        }
    }

    /** A thread that waits for input, or outside the program's code, has no work. */
    void waits(Fiber fiber) {
        if (replay.isEmpty()) {
            return;
        }
        StackTraceElement[] trace = new Throwable().getStackTrace();
        List<Frame> stack = fiber.waitsFor(Fiber.Reason.INPUT) ? List.of() : node.stack.own(trace);
        waitsAt.put(fiber, stack);
        awaited.compute(fiber, (_, _) -> holds.get(fiber.thread.parkBlocker));
        if (!stack.isEmpty()) {
            replay.get()
                    .lines()
                    .waits(
                            new Wait(
                                    switch (fiber.reason.orElseThrow()) {
                                        case MONITOR -> "synchronized";
                                        case SLEEP -> "Thread.sleep";
                                        case JOIN -> "Thread.join";
                                        case NOTIFICATION -> "Object.wait";
                                        case PREEMPTION -> "a stall";
                                        case PARK, INPUT -> node.stack.lastCall(trace);
                                    },
                                    targetOf(fiber),
                                    stack));
        }
    }

    private Wait.Target targetOf(Fiber fiber) {
        Object lock = fiber.thread.parkBlocker;
        if (fiber.waitsFor(Fiber.Reason.PREEMPTION)) {
            return new Wait.Stalled();
        } else if (holds.get(lock) instanceof Hold hold) {
            Class<?> type =
                    lock instanceof Class<?> itself
                            ? itself
                            : fiber.waitsFor(Fiber.Reason.PARK) ? lock.getClass().getNestHost() : lock.getClass();
            return new Wait.Lock(
                    "(" + type.getSimpleName() + ")",
                    isChainCurrent(fiber) ? hold.holder.number : UNKNOWN_HOLDER,
                    hold.stack);
        }
        return new Wait.Other();
    }

    /** False if a lock has changed hands since a wait for it was reported. The reports could then form a cycle. */
    private boolean isChainCurrent(Fiber first) {
        Set<Fiber> seen = new HashSet<>();
        for (Fiber next = first; seen.add(next) && awaited.get(next) instanceof Hold hold; next = hold.holder) {
            if (!hold.equals(holds.get(next.thread.parkBlocker))) {
                return false;
            }
        }
        return true;
    }

    void writes(byte[] bytes, int offset, int length) {
        replay.ifPresent(listener ->
                listener.wrote(
                        Arrays.copyOfRange(bytes, offset, offset + length),
                        here(),
                        queuedAt.getOrDefault(node.scheduler.running(), List.of())));
    }

    void logs(String text) {
        lastLine.ifPresent(line -> report(lines -> lines.logged(text, line)));
    }

    /** Reports the threads that wait in the program's code. */
    void end() {
        replay.ifPresent(listener ->
                listener.threadsAtEnd(
                        node.scheduler.alive().stream()
                                .filter(fiber -> fiber.reason.isPresent() && !fiber.waitsFor(Fiber.Reason.PREEMPTION))
                                .map(this::stateOf)
                                .toList()));
    }

    private ThreadState stateOf(Fiber fiber) {
        Optional<ThreadState.LockHolder> holder =
                Optional.ofNullable(holds.get(fiber.thread.parkBlocker))
                        .map(hold ->
                                new ThreadState.LockHolder(
                                        hold.stack,
                                        waitsAt.getOrDefault(hold.holder, List.of()),
                                        statusOf(hold, fiber)));
        ThreadState.Kind kind =
                holder.isPresent()
                        ? ThreadState.Kind.LOCK
                        : fiber.waitsFor(Fiber.Reason.SLEEP) ? ThreadState.Kind.SLEEP : ThreadState.Kind.WAIT;
        return new ThreadState(kind, waitsAt.get(fiber), holder, fiber.task.origin());
    }

    /** A pool's thread lives on after the task that has forgotten to release a lock. */
    private ThreadState.LockHolder.Status statusOf(Hold hold, Fiber waiter) {
        if (hold.holder == waiter) {
            return ThreadState.LockHolder.Status.SAME_THREAD;
        }
        boolean isAtWork = hold.holder.isAlive() && !waitsAt.getOrDefault(hold.holder, List.of()).isEmpty();
        return isAtWork ? ThreadState.LockHolder.Status.ALIVE : ThreadState.LockHolder.Status.ENDED;
    }

    @Override
    public void executes(Frame line) {
        lastLine = Optional.of(line);
        report(lines -> lines.executes(line));
    }

    @Override
    public void branches(Frame line) {
        report(lines -> lines.branches(line));
    }

    @Override
    public void acted(Frame line) {
        executes(line);
        report(lines -> lines.acted(line));
    }

    /** That of a race is logged, and so has a step already. */
    @Override
    public void caught(Throwable exception) {
        if (!node.exceptions.isRace(exception)) {
            report(lines -> lines.caught(exception));
        }
    }

    private void report(Consumer<LineListener> event) {
        replay.ifPresent(listener -> node.outsideSimulation(() -> event.accept(listener.lines())));
    }
}
