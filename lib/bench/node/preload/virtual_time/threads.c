/* Threads, and what they wait for: locks, conditions, semaphores, each other. */

typedef struct {
    void *(*run)(void *);
    void *argument;
    Thread *thread;
} Beginning;

static pthread_key_t ending;
static int threadCount;

/* Ends a thread after its destructors, which may wait and wake others: libc calls them in several rounds. */
static void end(void *thread) {
    /* Ruby has freed the thread's signal stack by now. The filter would still use it, for libc's last calls. */
    raw(SYS_sigaltstack, (long) &(stack_t) {.ss_flags = SS_DISABLE}, 0, 0, 0, 0, 0);
    if (!isSimulated()) return;
    if (++me->rounds < PTHREAD_DESTRUCTOR_ITERATIONS) {
        pthread_setspecific(ending, thread);
        return;
    }
    me->finished = 1;
    setMask(~0ULL); /* the kernel must not choose this thread for a signal */
    wake(me, INT_MAX, ~0u);
    leaving = me == &first ? 0 : me->number; /* the first thread stays until the program ends */
    passTurn();
    me = 0;
}

static void *begin(void *given) {
    Beginning beginning = *(Beginning *) given;
    isKnown = 1;
    me = beginning.thread;
    me->blocked = blockedSignals();
    __atomic_store_n(&me->number, raw(SYS_gettid, 0, 0, 0, 0, 0, 0), __ATOMIC_RELEASE);
    waitForTurn();
    free(given); /* only now: other threads may use the heap until we have the turn */
    pthread_setspecific(ending, me);
    return beginning.run(beginning.argument);
}

static void forgetFinishedThreads(void) {
    for (Thread *thread = &first; thread->next; ) {
        if (!thread->next->finished) {
            thread = thread->next;
        } else {
            if (last == thread->next) last = thread;
            thread->next = thread->next->next; /* its memory stays: the thread itself may still look there */
        }
    }
}

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*run)(void *), void *argument) {
    if (!isSimulated()) return LIBC(pthread_create)(id, attributes, run, argument);
    forgetFinishedThreads();
    Beginning *beginning = malloc(sizeof *beginning);
    Thread *thread = calloc(1, sizeof *thread);
    *thread = (Thread) {.runnable = 1, .deadline = FOREVER, .bits = ~0u, .shown = shownPid + ++threadCount};
    *beginning = (Beginning) {run, argument, thread};
    int error = LIBC(pthread_create)(id, attributes, begin, beginning);
    if (error) {
        free(beginning);
        free(thread);
        return error;
    }
    while (!__atomic_load_n(&thread->number, __ATOMIC_ACQUIRE)) raw(SYS_sched_yield, 0, 0, 0, 0, 0, 0);
    thread->id = *id;
    last->next = thread;
    last = thread;
    return 0;
}

/* Waits until a thread has ended, and then for the last step, which is the kernel's, in real time. */
static int join(pthread_t id, void **value, int64_t deadline) {
    for (Thread *thread = &first; isSimulated() && thread; thread = thread->next) {
        if (thread->id != id || thread == me) continue;
        while (!thread->finished) {
            if (deadline <= now) return ETIMEDOUT;
            block(thread, 0, 0, deadline);
            endIfCancelled();
        }
        thread->id = 0;
        break;
    }
    Thread *self = me;
    me = 0;
    int error = LIBC(pthread_join)(id, value);
    me = self;
    return error;
}

int pthread_join(pthread_t id, void **value) { return join(id, value, FOREVER); }

int pthread_tryjoin_np(pthread_t id, void **value) {
    if (!isSimulated()) return LIBC(pthread_tryjoin_np)(id, value);
    int error = join(id, value, 0);
    if (error == ETIMEDOUT) noteVainCall(0, 0);
    return error == ETIMEDOUT ? EBUSY : error;
}

int pthread_clockjoin_np(pthread_t id, void **value, clockid_t clock, const struct timespec *time) {
    if (!isSimulated()) return LIBC(pthread_clockjoin_np)(id, value, clock, time);
    return !time ? join(id, value, FOREVER) : isTime(time) ? join(id, value, when(clock, time)) : EINVAL;
}

int pthread_timedjoin_np(pthread_t id, void **value, const struct timespec *time) {
    return isSimulated() ? pthread_clockjoin_np(id, value, CLOCK_REALTIME, time)
            : LIBC(pthread_timedjoin_np)(id, value, time);
}

/*
 * Threads of C11. What else they have calls the kernel, which the filter sees. These are the types and numbers of
 * threads.h, which older versions of libc have not.
 */
enum { THREAD_SUCCESS, THREAD_ERROR = 2, THREAD_NO_MEMORY };

int thrd_create(pthread_t *id, int (*run)(void *), void *argument) {
    int error = pthread_create(id, 0, (void *(*)(void *)) (void *) run, argument);
    return !error ? THREAD_SUCCESS : error == ENOMEM ? THREAD_NO_MEMORY : THREAD_ERROR;
}

int thrd_join(pthread_t id, int *result) {
    void *value = 0;
    if (pthread_join(id, &value)) return THREAD_ERROR;
    if (result) *result = (intptr_t) value;
    return THREAD_SUCCESS;
}

int pthread_cancel(pthread_t id) {
    anyCancelled = 1;
    for (Thread *thread = &first; isSimulated() && thread; thread = thread->next)
        if (thread->id == id && !thread->finished && thread != me) thread->signals |= bitOf(CANCEL);
    return LIBC(pthread_cancel)(id);
}

/* .NET is known by the names of its threads: it can be in a file of any name. */
int pthread_setname_np(pthread_t id, const char *name) {
    if (!strncmp(name, ".NET ", 5)) clockCost = DOTNET_CLOCK_COST;
    return LIBC(pthread_setname_np)(id, name);
}

int pthread_mutex_lock(pthread_mutex_t *mutex) {
    if (!isSimulated()) return LIBC(pthread_mutex_lock)(mutex);
    int error;
    while ((error = LIBC(pthread_mutex_trylock)(mutex)) == EBUSY) block(mutex, 0, 0, FOREVER);
    return error;
}

/* The JVM's collector G1 tries a mutex again and again without any other call. Its holder must get a turn. */
int pthread_mutex_trylock(pthread_mutex_t *mutex) {
    int error = LIBC(pthread_mutex_trylock)(mutex);
    if (error == EBUSY && isSimulated() && ++failedLocks > MAX_FAILED_LOCKS) block(0, 0, 0, now + BUSY_STEP);
    return error;
}

int pthread_mutex_unlock(pthread_mutex_t *mutex) {
    int error = LIBC(pthread_mutex_unlock)(mutex);
    if (isSimulated()) wake(mutex, 1, ~0u);
    return error;
}

static int waitForCondition(pthread_cond_t *condition, pthread_mutex_t *mutex, int64_t deadline) {
    pthread_mutex_unlock(mutex);
    int isLate = !block(condition, 0, 0, deadline) && deadline <= now;
    pthread_mutex_lock(mutex);
    endIfCancelled();
    return isLate ? ETIMEDOUT : 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
    return isSimulated() ? waitForCondition(condition, mutex, FOREVER) : LIBC(pthread_cond_wait)(condition, mutex);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *time) {
    return isSimulated() ? waitForCondition(condition, mutex, when(clockOf(time), time))
            : LIBC(pthread_cond_timedwait)(condition, mutex, time);
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock,
                           const struct timespec *time) {
    return isSimulated() ? waitForCondition(condition, mutex, when(clock, time))
            : LIBC(pthread_cond_clockwait)(condition, mutex, clock, time);
}

int pthread_cond_signal(pthread_cond_t *condition) {
    if (!isSimulated()) return LIBC(pthread_cond_signal)(condition);
    wake(condition, 1, ~0u);
    return 0;
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
    if (!isSimulated()) return LIBC(pthread_cond_broadcast)(condition);
    wake(condition, INT_MAX, ~0u);
    return 0;
}

static int waitForSemaphore(sem_t *semaphore, int64_t deadline) {
    for (int hasWaited = 0; sem_trywait(semaphore); hasWaited = 1) {
        if (now >= deadline) return errno = ETIMEDOUT, -1;
        if (hasWaited && failsForSignal(deadline)) return errno = EINTR, -1;
        block(semaphore, 0, 0, deadline);
        endIfCancelled();
    }
    return 0;
}

int sem_wait(sem_t *semaphore) {
    return isSimulated() ? waitForSemaphore(semaphore, FOREVER) : LIBC(sem_wait)(semaphore);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *time) {
    return isSimulated() ? waitForSemaphore(semaphore, when(CLOCK_REALTIME, time))
            : LIBC(sem_timedwait)(semaphore, time);
}

int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *time) {
    return isSimulated() ? waitForSemaphore(semaphore, when(clock, time))
            : LIBC(sem_clockwait)(semaphore, clock, time);
}

int sem_post(sem_t *semaphore) {
    int error = LIBC(sem_post)(semaphore);
    if (isSimulated()) wake(semaphore, 1, ~0u);
    return error;
}
