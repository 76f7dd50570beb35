/* Who has the turn: which thread runs, and until when all others wait. */

static int64_t fireTimers(void);
static uint64_t blockedSignals(void);
static uint64_t signalsFor(const Thread *thread);
static void queueBlockedSignals(void);
static void handleSignals(void);

static long pollNow(struct pollfd *files, long count) {
    struct timespec none = {0, 0};
    long ready = raw(SYS_ppoll, (long) files, count, (long) &none, 0, 8, 0);
    isInputEmpty |= !ready && count && files->fd == STDIN_FILENO && files->events & POLLIN;
    return ready;
}

static int canGoOn(Thread *thread) {
    if (thread->runnable || signalsFor(thread) || thread->deadline <= now) return 1;
    if (!thread->fileCount || thread->polledAt == steps) return 0;
    if (pollNow(thread->files, thread->fileCount) > 0) return 1;
    thread->polledAt = steps;
    return 0;
}

/*
 * Also waits for the thread before this one, if that has ended: libc still frees its memory, in real time. Both would
 * use the same locks, and only one of them in a way that the other sees.
 */
static void waitForTurn(void) {
    while (!__atomic_load_n(&me->hasTurn, __ATOMIC_ACQUIRE))
        raw(SYS_futex, (long) &me->hasTurn, FUTEX_WAIT_PRIVATE, 0, 0, 0, 0);
    me->hasTurn = 0;
    while (leaving && !raw(SYS_tgkill, pid, leaving, 0, 0, 0, 0)) raw(SYS_sched_yield, 0, 0, 0, 0, 0, 0);
    leaving = 0;
}

/* Gives the turn to the next thread that can go on, beginning behind the current one. Returns when it is back. */
static void passTurn(void) {
    calls = failedLocks = 0;
    while (1) {
        int64_t until = fireTimers();
        queueBlockedSignals();
        Thread *begin = me->next ? me->next : &first, *thread = begin;
        do {
            if (!thread->finished && canGoOn(thread)) {
                steps++;
                if (thread == me) return;
                me->blocked = blockedSignals();
                __atomic_store_n(&thread->hasTurn, 1, __ATOMIC_RELEASE);
                raw(SYS_futex, (long) &thread->hasTurn, FUTEX_WAKE_PRIVATE, 1, 0, 0, 0);
                if (!me->finished) waitForTurn();
                return;
            }
            if (!thread->finished && thread->deadline < until) until = thread->deadline;
            thread = thread->next ? thread->next : &first;
        } while (thread != begin);
        clockReads = 0;
        ask(until);
    }
}

/*
 * Waits for an address, for files, or until a moment. Returns whether somebody woke the thread. It also ends when a
 * signal has been handled.
 */
static int block(const void *address, struct pollfd *files, int fileCount, int64_t deadline) {
    int woken, hadSignals;
    vainCalls = 0;
    do {
        me->runnable = 0;
        me->address = address;
        me->files = files;
        me->fileCount = fileCount;
        me->deadline = deadline;
        me->polledAt = fileCount ? steps : 0; /* whoever waits for files has just asked */
        passTurn();
        woken = me->runnable;
        hadSignals = signalsFor(me) != 0;
        me->runnable = 1;
        me->address = 0;
        me->fileCount = 0;
        me->deadline = FOREVER;
        handleSignals();
    } while (hadSignals && !woken && !me->interruption && deadline > now && !(fileCount && pollNow(files, fileCount)));
    return woken;
}

static int wake(const void *address, int most, uint32_t bits) {
    int woken = 0;
    for (Thread *thread = &first; thread && woken < most; thread = thread->next) {
        if (!thread->runnable && !thread->finished && thread->address == address && thread->bits & bits) {
            thread->runnable = 1;
            woken++;
        }
    }
    return woken;
}

/* Ends the thread if another one has cancelled it: where libc's functions do so, and where they are in our way. */
static void endIfCancelled(void) { if (anyCancelled) pthread_testcancel(); }

/* Notes a call that did not wait. */
static void noteCall(void) {
    if (++calls > MOST_CALLS) passTurn();
}

/* Notes a call that did not need to wait. */
static void noteSuccess(void) {
    vainCalls = 0;
    noteCall();
}

/* Notes a call that found nothing and did not want to wait. In a busy loop it waits all the same. */
static void noteVainCall(struct pollfd *files, int count) {
    if (++vainCalls <= MOST_CALLS) {
        noteCall();
    } else {
        block(0, files, count, now + BUSY_STEP);
        vainCalls = MOST_CALLS;
    }
}

/* Notes that the clock was read, or that the thread wanted others to run. */
static void noteClockRead(void) {
    now += ++clockReads > MOST_CLOCK_READS ? BUSY_STEP / 100 : clockCost;
    if (now > lastAnswer + BUSY_STEP) ask(now);
    noteCall();
    if (clockReads > MOST_CLOCK_READS) handleSignals(); /* a busy loop has no wait in which they would be handled */
}
