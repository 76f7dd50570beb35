package bench.net;

import module java.base;

/**
 * Runs all events of a test, one at a time, in the order of time. {@code live} and {@code sim} differ only in how the
 * time between two events passes, which is the {@link Clock}'s job.
 *
 * <p>The phases of a test wait like plain code, with {@link #sleep}, {@link #await} and {@link #runUntil}. These
 * methods run the events in the meantime, on the caller's thread. So an event must not call them.
 */
public final class EventLoop {

    private static final int MAX_POSTED = 10_000;

    private final Clock clock;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    /** More events, sorted by time. Each request sets a timeout, and thousands of them would slow the heap down. */
    private final Deque<Event> timeouts = new ArrayDeque<>();
    private final BlockingQueue<Event> posted = new LinkedBlockingQueue<>(MAX_POSTED);
    private final Lateness lateness = new Lateness();
    private long lastNumber;
    private long dueNanos;
    private volatile long handled;
    private boolean stopped;

    /** Ends a wait, because an event has called {@link #stop}. For example, a node has crashed. */
    public static final class StoppedException extends RuntimeException {
    }

    public EventLoop(Clock clock) {
        this.clock = clock;
    }

    /** Nanoseconds since the loop's clock was made. */
    public long now() {
        return clock.now();
    }

    /** Whether time is simulated. */
    public boolean isVirtual() {
        return clock instanceof Clock.Virtual;
    }

    /** When the event that is handled now was due: before {@link #now} if the loop is late. */
    public long dueNanos() {
        return dueNanos;
    }

    /** Runs the action at this time, or as soon as possible if that has passed. */
    public void at(long nanos, Runnable action) {
        events.add(new Event(Math.max(nanos, now()), ++lastNumber, action));
    }

    /** Like {@link #at}, but before the other events of that time, like a step that a scenario has scheduled. */
    public void firstAt(long nanos, Runnable action) {
        events.add(new Event(Math.max(nanos, now()), Long.MIN_VALUE + ++lastNumber, action));
    }

    /** Runs the action after the events that are already due. */
    public void soon(Runnable action) {
        at(now(), action);
    }

    public void after(long nanos, Runnable action) {
        at(now() + nanos, action);
    }

    /** Works like {@link #after}, and is faster for a long delay that is the same in most calls. */
    public void timeout(long nanos, Runnable action) {
        Event event = new Event(now() + nanos, ++lastNumber, action);
        boolean isLatest = timeouts.isEmpty() || timeouts.getLast().nanos <= event.nanos;
        (isLatest ? timeouts : events).add(event);
    }

    /** Adds an event from another thread, such as one that reads a process's output. Blocks if too many events wait. */
    public void post(Runnable action) {
        try {
            posted.put(new Event(now(), 0, action));
            clock.wake();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs events until the condition holds.
     *
     * @throws StoppedException if the loop has been stopped, before or during the wait
     * @throws CancellationException if the thread is interrupted
     */
    public void runUntil(BooleanSupplier condition) {
        while (!stopped && !condition.getAsBoolean()) {
            runNextEvent();
        }
        throwIfStopped();
    }

    /** Runs events until one of them has completed the future, and returns its result. */
    public <T> T await(Future<T> future) {
        runUntil(future::isDone);
        return future.resultNow();
    }

    /** Lets this much time pass. Even a sleep of 0 runs the events that are already due. */
    public void sleep(long nanos) {
        sleepUntil(now() + nanos);
    }

    public void sleepUntil(long nanos) {
        CompletableFuture<Void> alarm = new CompletableFuture<>();
        at(nanos, () -> alarm.complete(null));
        await(alarm);
    }

    public void throwIfStopped() {
        if (stopped) {
            throw new StoppedException();
        }
    }

    /** Runs the earliest event, unless an event from another thread ends the wait for it. */
    private void runNextEvent() {
        if (Thread.interrupted()) {
            throw new CancellationException("interrupted");
        }
        Queue<Event> earliest = earliest();
        Event next = earliest.peek();
        if (!posted.isEmpty() && (next == null || posted.peek().nanos() <= next.nanos())) {
            begin(posted.peek().nanos());
            posted.remove().action().run();
        } else if (clock.advanceTo(next == null ? Long.MAX_VALUE : next.nanos())) {
            begin(next.nanos());
            earliest.remove().action().run();
            handled++;
        }
    }

    private Queue<Event> earliest() {
        return timeouts.isEmpty() || !events.isEmpty() && events.peek().compareTo(timeouts.peek()) < 0 ? events
                : timeouts;
    }

    private void begin(long nanos) {
        dueNanos = nanos;
        lateness.record(now() - nanos);
    }

    /** How late events were, including those from other threads. */
    public Lateness lateness() {
        return lateness;
    }

    /** The number of events handled so far. The watchdog calls this from another thread. */
    public long handled() {
        return handled;
    }

    /** Stops the loop for good: the current wait and every later one throw a {@link StoppedException}. */
    public void stop() {
        stopped = true;
    }

    private record Event(long nanos, long number, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(number, other.number);
        }
    }

    /**
     * Measures how late the event loop was with its events. In virtual time it is never late. In real time a busy
     * machine makes it late, and then latencies look longer than they were.
     */
    public static final class Lateness {

        private static final long NANOS_PER_MILLI = 1_000_000;
        private static final int MAX_MILLIS = 10_000;

        /** The number of events by lateness in milliseconds, rounded down. */
        private final int[] counts = new int[MAX_MILLIS + 1];
        private long total;

        void record(long nanos) {
            counts[Math.clamp(nanos / NANOS_PER_MILLI, 0, MAX_MILLIS)]++;
            total++;
        }

        /** The lateness in milliseconds that a share (0 to 1) of all events did not exceed. */
        public long quantileMillis(double share) {
            long left = (long) Math.ceil(share * total);
            int millis = 0;
            while (millis < MAX_MILLIS && (left -= counts[millis]) > 0) {
                millis++;
            }
            return millis;
        }
    }

    /** Decides how time passes between two events. */
    public sealed interface Clock {

        /** Nanoseconds since this clock was made. */
        long now();

        /** Lets time pass until then; returns false if something woke the clock first. */
        boolean advanceTo(long nanos);

        /** Ends a wait early, from another thread. */
        void wake();

        /** The real clock of the {@code live} engine, which waits. */
        final class Wall implements Clock {

            private final Thread waiter = Thread.currentThread();
            private final long start = System.nanoTime();
            private final double slowness;

            public Wall() {
                this(1);
            }

            /** @param slowness how many times as long everything may take */
            public Wall(double slowness) {
                this.slowness = slowness;
            }

            @Override
            public long now() {
                return (long) ((System.nanoTime() - start) / slowness);
            }

            @Override
            public boolean advanceTo(long nanos) {
                long left = nanos - now();
                if (left > 0) {
                    LockSupport.parkNanos((long) (left * slowness)); // it may return early: the loop calls again
                }
                return now() >= nanos;
            }

            @Override
            public void wake() {
                LockSupport.unpark(waiter);
            }
        }

        /** A clock that jumps to the next event, so a test takes only as long as its computations. */
        final class Virtual implements Clock {

            private long now;

            @Override
            public long now() {
                return now;
            }

            @Override
            public boolean advanceTo(long nanos) {
                if (nanos == Long.MAX_VALUE) {
                    throw new IllegalStateException("nothing is left to happen, but the test is not over");
                }
                now = nanos;
                return true;
            }

            @Override
            public void wake() {
            }
        }
    }
}
