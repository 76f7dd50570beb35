package bench.node.threads;

import module java.base;
import bench.finding.Frame;
import bench.history.Thrown;
import bench.history.Thrown.Fate;
import bench.node.threads.classpath.RedirectTable;

/**
 * Watches the exceptions in a node's threads, and logs the bugs among them that would otherwise stay hidden.
 *
 * <p>For example, if a task throws a {@code NullPointerException}, its executor stores the exception in a future that
 * nobody may ever read. The user would only see a request without a reply. This class adds a line to the node's log,
 * such as {@code [hidden future NullPointerException] Node.java:12: ...}.
 *
 * <p>Take care when changing this class. A program's own exception may override {@code getCause} or {@code toString},
 * and the simulator may switch threads inside any method of the program. So one call more or less changes a run.
 */
public final class HiddenExceptions {
    /** The types that programs throw on purpose, to report a timeout or an error reply. */
    private static final Set<Class<?>> DELIBERATE_TYPES =
            Set.of(
                    Exception.class,
                    RuntimeException.class,
                    IllegalStateException.class,
                    IllegalArgumentException.class,
                    IOException.class);

    /** Limits how far a chain of causes is followed, because the chain may be a cycle. */
    private static final int MAX_CAUSES = 20;

    private final ThreadedNode node;

    /** The exceptions that are already in the log. One exception may pass through many futures and catch blocks. */
    private final Set<Throwable> logged = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The exceptions that have ended periodic tasks, until the futures of those tasks store them. */
    private final Set<Throwable> thrownByPeriodicTask = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The last exception from the program's code that has ended a thread or a task. */
    private Optional<Throwable> lastFatal = Optional.empty();

    HiddenExceptions(ThreadedNode node) {
        this.node = node;
    }

    /** Notes that a periodic task has thrown an exception, which the task's future is about to store. */
    public void onThrownByPeriodicTask(Throwable exception) {
        thrownByPeriodicTask.add(exception);
    }

    /** Handles an exception that has ended a task, and that an executor or a future now stores. */
    public void onStoredInFuture(Throwable exception) {
        boolean endsPeriodicTask = thrownByPeriodicTask.remove(exception);
        checkLinkage(exception);
        Throwable cause = rootCauseOf(exception);
        if (cause instanceof InterruptedException || cause instanceof CancellationException) {
            return;
        }

        boolean isOfProgram = recordFatal(cause);
        if (endsPeriodicTask) {
            log(cause, Fate.PERIODIC); // even a deliberate exception matters here: the task will never run again
        } else if (looksLikeBug(cause)) {
            log(cause, Fate.FUTURE);
        } else if (isOfProgram) {
            node.observer.caught(cause);
        }
    }

    /**
     * Handles an exception that the program has caught. It is logged only if it shows a race, which would otherwise go
     * unnoticed if the program just drops the request.
     */
    public void onCaught(Throwable exception) {
        checkLinkage(exception);
        logIfRace(exception, Fate.CAUGHT);
    }

    /** Handles an exception that has ended a thread. */
    void onUncaught(Throwable exception) {
        checkLinkage(exception);
        recordFatal(rootCauseOf(exception));
        logIfRace(exception, Fate.UNCAUGHT);
    }

    /** Returns the last exception from the program's code that has ended a thread or a task. */
    Optional<Thrown> lastFatal() {
        return lastFatal.map(cause -> describe(cause, Fate.UNCAUGHT));
    }

    /** Whether an exception shows that a collection was changed while a thread iterated over it. */
    boolean isRace(Throwable exception) {
        Throwable cause = rootCauseOf(exception);
        return cause instanceof ConcurrentModificationException && looksLikeBug(cause);
    }

    /** Ends the simulation if the simulator's rewriting of classes, and not the program, may be at fault. */
    private void checkLinkage(Throwable exception) {
        Optional<String> reason = LinkageErrors.describeIfCausedByRewriting(exception, rootCauseOf(exception));
        reason.ifPresent(node.scheduler::abortWithoutBlocking);
    }

    /**
     * Remembers an exception for {@link #lastFatal()} if it has passed through the program's code, and returns whether
     * it has. Each stage of a chain of futures stores the same exception, so its stack is only read for the first.
     */
    private boolean recordFatal(Throwable cause) {
        boolean isRecorded = lastFatal.isPresent() && lastFatal.get() == cause;
        if (isRecorded || Stream.of(cause.getStackTrace()).anyMatch(node.stack::isInProgram)) {
            lastFatal = Optional.of(cause);
            return true;
        }
        return false;
    }

    /** Whether an exception looks like a bug, and not like the program's way to report a timeout or an error reply. */
    private boolean looksLikeBug(Throwable cause) {
        if (cause instanceof ConcurrentModificationException) {
            // A program may throw this type itself, to report a conflict between transactions.
            StackTraceElement[] trace = cause.getStackTrace();
            boolean isThrownByProgram = trace.length > 0 && node.stack.isInProgram(trace[0]);
            return !isThrownByProgram;
        }
        Class<?> type = cause.getClass();
        boolean isDeliberate = DELIBERATE_TYPES.contains(type) || type.getPackageName().equals("java.util.concurrent");
        if (isDeliberate) {
            return false;
        }
        return isTypeOfJdkOrJsonLibrary(type);
    }

    private static boolean isTypeOfJdkOrJsonLibrary(Class<?> type) {
        return type.getModule().isNamed() || RedirectTable.SHARED.includes(type.getName());
    }

    private void logIfRace(Throwable exception, Fate fate) {
        if (isRace(exception)) {
            log(rootCauseOf(exception), fate);
        }
    }

    /**
     * Logs an exception if its stack trace has a frame of the program. An exception that is already in the log is
     * logged again only if it ends a periodic task.
     */
    private void log(Throwable cause, Fate fate) {
        List<Frame> frames = node.stack.programFrames(cause.getStackTrace());
        if (frames.isEmpty()) {
            return;
        }
        boolean isNew = logged.add(cause);
        if (!isNew && fate != Fate.PERIODIC) {
            return;
        }

        Thrown thrown = describe(cause, fate);
        String fateName = fate.name().toLowerCase(Locale.ROOT);
        String text = "[hidden %s %s] %s: %s".formatted(fateName, thrown.type(), thrown.place(), thrown.text());
        node.observer.executes(frames.getFirst());
        node.observer.reportLog(text, frames.getFirst()); // so that a trace shows the text at the line that threw
        node.announce(thrown);
        node.streams.log(text);
    }

    private Thrown describe(Throwable cause, Fate fate) {
        String type = cause.getClass().getSimpleName();
        return new Thrown(fate, type, cause.toString(), node.stack.programFrames(cause.getStackTrace()));
    }

    private static Throwable rootCauseOf(Throwable exception) {
        return chainOfCauses(exception).getLast();
    }

    /** Returns the exception, its cause, the cause of that, and so on. */
    static List<Throwable> chainOfCauses(Throwable exception) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable link = exception; link != null; link = link.getCause()) {
            chain.add(link);
            if (chain.size() == MAX_CAUSES) {
                break;
            }
        }
        return chain;
    }
}
