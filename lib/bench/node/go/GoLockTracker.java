package bench.node.go;

import module java.base;
import bench.finding.Frame;
import bench.node.stack.ThreadState.LockHolder;

/**
 * Works out which goroutine holds the lock that a blocked goroutine is waiting for, to explain a deadlock.
 *
 * <p>A Go mutex does not know its owner, and the patched runtime reports only attempts to take a lock, not their
 * success and not releases. But an attempt has succeeded unless its goroutine is still blocked at the end of the run.
 * So if a goroutine is blocked then, the holder of its lock is the goroutine that made the last successful attempt.
 */
final class GoLockTracker {

    /** How a goroutine tries to take a lock. */
    enum Mode {
        /** With {@code Lock}. */
        EXCLUSIVE,
        /** With {@code RLock}, while the lock is free. */
        FIRST_READER,
        /** With {@code RLock}, while a writer or other readers have the lock. */
        LATER_READER
    }

    /**
     * A call of {@code Lock} or {@code RLock}.
     *
     * @param number makes calls distinct that are equal in all else
     * @param lock   the address of the mutex
     */
    private record Attempt(long number, long goroutine, long lock, Mode mode, List<Frame> stack) {}

    /** For each lock, its attempts in the order in which they last tried to get it. */
    private final Map<Long, SequencedSet<Attempt>> attemptsByLock = new HashMap<>();

    private final Map<Long, Attempt> lastAttemptByGoroutine = new HashMap<>();
    private long attemptCount;

    /** Notes that a goroutine tries to take the lock at this address. */
    void noteAttempt(long goroutine, long lock, Mode mode, List<Frame> stack) {
        makeLatest(new Attempt(attemptCount++, goroutine, lock, mode, stack));
    }

    /** Notes that a goroutine has woken up within its last attempt, and tries again. */
    void noteRetry(long goroutine) {
        makeLatest(lastAttemptByGoroutine.get(goroutine));
    }

    private void makeLatest(Attempt attempt) {
        lastAttemptByGoroutine.put(attempt.goroutine, attempt);
        SequencedSet<Attempt> attempts = attemptsByLock.computeIfAbsent(attempt.lock, _ -> new LinkedHashSet<>());
        attempts.addLast(attempt); // moves the attempt to the end if it is already in the set
    }

    /**
     * Returns, for each blocked goroutine, who holds the lock that it waits for. A goroutine is left out if that is not
     * known. The run must have ended.
     *
     * @param blockedGoroutines the goroutines that wait for a lock
     * @param liveStacks        the current stack of each goroutine that has not ended
     */
    Map<Long, LockHolder> findHolders(List<Long> blockedGoroutines, Map<Long, List<Frame>> liveStacks) {
        List<Attempt> blockedAttempts =
                blockedGoroutines.stream().map(lastAttemptByGoroutine::get).filter(Objects::nonNull).toList();
        Set<Long> blockedNumbers = blockedAttempts.stream().map(Attempt::number).collect(Collectors.toSet());

        Map<Long, LockHolder> holders = new HashMap<>();
        for (Attempt blocked : blockedAttempts) {
            List<Attempt> successful = new ArrayList<>(attemptsByLock.get(blocked.lock));
            successful.removeIf(attempt -> blockedNumbers.contains(attempt.number));
            Optional<Attempt> holder = findHoldingAttempt(successful.reversed());
            if (holder.isPresent()) {
                holders.put(blocked.goroutine, describe(holder.get(), blocked, liveStacks));
            }
        }
        return holders;
    }

    /**
     * Returns the attempt that is responsible for a lock being held now; empty if that is not known.
     *
     * @param latestFirst the successful attempts to take the lock
     */
    private static Optional<Attempt> findHoldingAttempt(List<Attempt> latestFirst) {
        if (latestFirst.isEmpty()) {
            return Optional.empty();
        }
        int laterReaders = (int) latestFirst.stream().takeWhile(attempt -> attempt.mode == Mode.LATER_READER).count();

        // A reader found the lock free, and others may have joined it. Any of them may be the one that has not released
        // the lock, but it has been held ever since the first.
        if (laterReaders < latestFirst.size() && latestFirst.get(laterReaders).mode == Mode.FIRST_READER) {
            return Optional.of(latestFirst.get(laterReaders));
        }

        // Several readers waited for a writer, and then got the lock all at once, so none of them is the first.
        if (laterReaders > 1) {
            return Optional.empty();
        }

        // The last attempt is that of a writer, or of the only reader after one.
        return Optional.of(latestFirst.getFirst());
    }

    private static LockHolder describe(Attempt holder, Attempt blocked, Map<Long, List<Frame>> liveStacks) {
        List<Frame> currentStack = liveStacks.get(holder.goroutine);
        if (currentStack == null) {
            return new LockHolder(holder.stack, List.of(), LockHolder.Status.ENDED);
        }
        boolean waitsForItself = holder.goroutine == blocked.goroutine;
        LockHolder.Status status = waitsForItself ? LockHolder.Status.SAME_THREAD : LockHolder.Status.ALIVE;
        return new LockHolder(holder.stack, currentStack, status);
    }
}
