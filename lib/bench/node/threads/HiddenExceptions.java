package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Thrown;
import bench.history.Thrown.Fate;

/** Records the exceptions that a node does not print itself. Those that no JVM would show get a line in its log. */
public final class HiddenExceptions {
    /** What programs throw themselves to report a timeout or an error reply. */
    private static final Set<Class<?>> DELIBERATE =
            Set.of(
                    Exception.class,
                    RuntimeException.class,
                    IllegalStateException.class,
                    IllegalArgumentException.class,
                    IOException.class);

    /** A chain of causes may be a cycle. */
    private static final int MAX_CAUSES = 20;

    private final ThreadedNode node;

    /** An exception passes from one future to the next, and from one catch block to the next. */
    private final Set<Throwable> logged = Collections.newSetFromMap(new IdentityHashMap<>());

    private Optional<Throwable> lastFatal = Optional.empty();

    HiddenExceptions(ThreadedNode node) {
        this.node = node;
    }

    /** An executor or a future has taken the exception of a task. */
    public void keptInFuture(Throwable exception) {
        checkLinkage(exception);
        Throwable cause = rootOf(exception);
        if (cause instanceof InterruptedException || cause instanceof CancellationException) {
            return;
        }
        noteFatal(cause);
        if (isInPeriodicTask()) {
            log(cause, Fate.PERIODIC);
        } else if (isAccident(cause)) {
            log(cause, Fate.FUTURE);
        } else if (!node.stack.own(cause.getStackTrace()).isEmpty()) {
            node.observer.caught(cause);
        }
    }

    /** The program has caught it. A race shows in no other way if the program then only drops the request. */
    public void caught(Throwable exception) {
        checkLinkage(exception);
        logIfRace(exception, Fate.CAUGHT);
    }

    /** It has ended a thread. */
    void uncaught(Throwable exception) {
        checkLinkage(exception);
        noteFatal(rootOf(exception));
        logIfRace(exception, Fate.UNCAUGHT);
    }

    private void noteFatal(Throwable cause) {
        if (Stream.of(cause.getStackTrace()).anyMatch(node.stack::isOwn)) {
            lastFatal = Optional.of(cause);
        }
    }

    /** The last one that has ended a thread or a task in the program's code. */
    Optional<Thrown> lastFatal() {
        return lastFatal.map(cause -> describe(cause, Fate.UNCAUGHT));
    }

    private Thrown describe(Throwable cause, Fate fate) {
        return new Thrown(
                fate, cause.getClass().getSimpleName(), cause.toString(), node.stack.own(cause.getStackTrace()));
    }

    private void logIfRace(Throwable exception, Fate fate) {
        if (isRace(exception)) {
            log(rootOf(exception), fate);
        }
    }

    boolean isRace(Throwable exception) {
        return rootOf(exception) instanceof ConcurrentModificationException race && isAccident(race);
    }

    /** Stops the node if the exception may come from the rewriting, and not from the program. */
    private void checkLinkage(Throwable exception) {
        LinkageErrors.refuseIfCausedByRewriting(node, exception, rootOf(exception));
    }

    /** Whether the exception ends the task itself, and not a future that the task has completed. */
    private boolean isInPeriodicTask() {
        return Stream.of(new Throwable().getStackTrace())
                .takeWhile(frame -> !node.stack.isOwn(frame))
                .anyMatch(frame -> frame.getMethodName().equals("runAndReset"));
    }

    private boolean isAccident(Throwable cause) {
        if (cause instanceof ConcurrentModificationException) { // a program may report a conflict with one of its own
            return Stream.of(cause.getStackTrace()).limit(1).noneMatch(node.stack::isOwn);
        }
        Class<?> type = cause.getClass();
        return !DELIBERATE.contains(type)
                && !type.getPackageName().equals("java.util.concurrent")
                && (type.getModule().isNamed() || RedirectTable.SHARED.has(type.getName()));
    }

    private void log(Throwable cause, Fate fate) {
        List<Frame> stack = node.stack.own(cause.getStackTrace());
        if (!stack.isEmpty() && (logged.add(cause) || fate == Fate.PERIODIC)) {
            Thrown thrown = describe(cause, fate);
            node.observer.executes(stack.getFirst()); // the line of its step
            node.announce(thrown);
            node.streams.log(
                    "[hidden %s %s] %s: %s"
                            .formatted(
                                    fate.name().toLowerCase(Locale.ROOT),
                                    thrown.type(),
                                    thrown.place(),
                                    thrown.text()));
        }
    }

    /** Does what a JVM does if a thread has no handler for its exception. */
    void print(Thread thread, Throwable exception) {
        String prefix = "Exception in thread \"" + thread.getName() + "\" ";
        NodeStreams.awaitStderr();
        node.announce(
                new Thrown(
                        Fate.ENDED_THREAD,
                        exception.getClass().getSimpleName(),
                        prefix + exception,
                        withCauses(exception)
                                .flatMap(it -> node.stack.own(it.getStackTrace()).stream())
                                .distinct()
                                .toList()));
        node.streams.err.print(prefix);
        exception.printStackTrace(node.streams.err);
        node.takeAnnounced(); // the program may have redirected its stderr
    }

    private static Throwable rootOf(Throwable exception) {
        return withCauses(exception).toList().getLast();
    }

    private static Stream<Throwable> withCauses(Throwable exception) {
        return Stream.iterate(exception, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
