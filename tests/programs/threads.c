// Threads as C11 has them, joins and locks that wait for a limited time, and threads that others cancel.
//     cc -o threads threads.c -lpthread
#define _GNU_SOURCE
#include "checks.h"
#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <threads.h>

static mtx_t lock;
static cnd_t done;
static tss_t own;
static once_flag once = ONCE_FLAG_INIT;
static int counted, begun, cleaned, turn;

static struct timespec in(clockid_t clock, int seconds) {
    struct timespec time;
    clock_gettime(clock, &time);
    time.tv_sec += seconds;
    return time;
}

static void count(void) { begun++; }
static void clean(void *unused) { (void) unused; cleaned++; }

static int workFor(void *seconds) {
    call_once(&once, count);
    tss_set(own, &own);
    thrd_sleep(&(struct timespec) {*(int *) seconds, 0}, 0);
    mtx_lock(&lock);
    counted++;
    cnd_broadcast(&done);
    mtx_unlock(&lock);
    return 40 + *(int *) seconds;
}

static void waitAsInC11(void) {
    thrd_t threads[3];
    int times[3] = {1, 2, 3}, result = 0;
    mtx_init(&lock, mtx_timed);
    cnd_init(&done);
    tss_create(&own, clean);
    for (int i = 0; i < 3; i++) CHECK("thrd_create", thrd_create(&threads[i], workFor, &times[i]) == thrd_success);
    mtx_lock(&lock);
    struct timespec until = in(CLOCK_REALTIME, 1);
    TAKES("cnd_wait", 3, while (counted < 3) cnd_wait(&done, &lock));
    until = in(CLOCK_REALTIME, 2);
    TAKES("cnd_timedwait", 2, CHECK("its result", cnd_timedwait(&done, &lock, &until) == thrd_timedout));
    mtx_unlock(&lock);
    for (int i = 0; i < 3; i++)
        CHECK("thrd_join", thrd_join(threads[i], &result) == thrd_success && result == 41 + i);
    CHECK("call_once", begun == 1);
    CHECK("tss_create", cleaned == 3);
}

static int holdLock(void *unused) {
    (void) unused;
    mtx_lock(&lock);
    sleep(5);
    mtx_unlock(&lock);
    thrd_exit(7);
}

static void waitForLocks(void) {
    thrd_t thread;
    int result = 0;
    thrd_create(&thread, holdLock, 0);
    thrd_yield();
    struct timespec until = in(CLOCK_REALTIME, 2);
    TAKES("mtx_timedlock", 2, CHECK("a lock that is taken", mtx_timedlock(&lock, &until) == thrd_timedout));
    TAKES("mtx_lock", 3, mtx_lock(&lock));
    mtx_unlock(&lock);
    CHECK("thrd_exit", thrd_join(thread, &result) == thrd_success && result == 7);
}

static void *sleepFor(void *seconds) {
    sleep(*(int *) seconds);
    return seconds;
}

static void joinInTime(void) {
    pthread_t thread;
    int time = 5;
    void *value = 0;
    pthread_create(&thread, 0, sleepFor, &time);
    CHECK("pthread_tryjoin_np", pthread_tryjoin_np(thread, &value) == EBUSY);
    struct timespec until = in(CLOCK_REALTIME, 2);
    TAKES("a join that is too early", 2, CHECK("its result", pthread_timedjoin_np(thread, 0, &until) == ETIMEDOUT));
    until = in(CLOCK_MONOTONIC, 9);
    TAKES("a join in time", 3, CHECK("its result", !pthread_clockjoin_np(thread, &value, CLOCK_MONOTONIC, &until)));
    CHECK("what a thread returns", value == &time);
}

static pthread_mutex_t lent;

static void *holdLent(void *unused) {
    pthread_mutex_lock(&lent);
    sleep(3);
    pthread_mutex_unlock(&lent);
    return unused;
}

// A lock that lends its holder the priority of those who wait.
static void waitForLent(void) {
    pthread_t thread;
    pthread_mutexattr_t kind;
    pthread_mutexattr_init(&kind);
    pthread_mutexattr_setprotocol(&kind, PTHREAD_PRIO_INHERIT);
    CHECK("pthread_mutex_init", !pthread_mutex_init(&lent, &kind));
    pthread_create(&thread, 0, holdLent, 0);
    sched_yield();
    struct timespec until = in(CLOCK_REALTIME, 1);
    TAKES("pthread_mutex_timedlock", 1, CHECK("its result", pthread_mutex_timedlock(&lent, &until) == ETIMEDOUT));
    TAKES("pthread_mutex_lock", 2, pthread_mutex_lock(&lent));
    pthread_mutex_unlock(&lent);
    pthread_join(thread, 0);
}

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static int ends[2];

static void release(void *taken) {
    pthread_mutex_unlock(taken);
    cleaned++;
}

static void *waitForEver(void *unused) {
    char byte;
    pthread_mutex_lock(&mutex);
    pthread_cleanup_push(release, &mutex);
    while (turn == 0) pthread_cond_wait(&condition, &mutex);
    while (turn == 1) sleep(1);
    while (turn == 2) if (read(ends[0], &byte, 1) > 0) break;
    pthread_cleanup_pop(1);
    return unused;
}

static void cancelThreads(void) {
    CHECK("a pipe", !pipe(ends));
    for (turn = 0; turn < 3; turn++) {
        pthread_t thread;
        void *value = 0;
        cleaned = 0;
        pthread_create(&thread, 0, waitForEver, 0);
        usleep(1000);
        pthread_cancel(thread);
        pthread_join(thread, &value);
        CHECK("a cancelled thread", value == PTHREAD_CANCELED && cleaned == 1);
    }
}

// How .NET measures the processor: more and more work, until its clock has gone on by 10 us.
static void *measure(void *unused) {
    pthread_setname_np(pthread_self(), ".NET Finalizer");
    double begin = seconds(CLOCK_MONOTONIC), took = 0;
    for (double work = 300; took < 10e-6; took = seconds(CLOCK_MONOTONIC) - begin) {
        CHECK("a clock that goes on", work < 1e6);
        for (volatile double i = 0; i < work; i++) { }
        work *= took > 0 ? 10e-6 / took : 2;
    }
    return unused;
}

// How a thread of Ruby ends: it frees its signal stack, and does not tell the kernel.
static void *freeSignalStack(void *unused) {
    stack_t stack = {.ss_size = 1 << 16};
    stack.ss_sp = mmap(0, stack.ss_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    CHECK("sigaltstack", !sigaltstack(&stack, 0));
    munmap(stack.ss_sp, stack.ss_size);
    return unused;
}

static pthread_mutex_t contended = PTHREAD_MUTEX_INITIALIZER;

static void *spinOnMutex(void *unused) {
    while (pthread_mutex_trylock(&contended));
    return unused;
}

static void holdWhileAnotherSpins(void) {
    pthread_t thread;
    pthread_mutex_lock(&contended);
    pthread_create(&thread, 0, spinOnMutex, 0);
    thrd_sleep(&(struct timespec) {0, 50000000}, 0);
    pthread_mutex_unlock(&contended);
    CHECK("pthread_mutex_trylock", !pthread_join(thread, 0));
}

int main(void) {
    waitAsInC11();
    waitForLocks();
    joinInTime();
    waitForLent();
    cancelThreads();
    holdWhileAnotherSpins();
    pthread_t thread;
    pthread_create(&thread, 0, freeSignalStack, 0);
    pthread_join(thread, 0);
    pthread_create(&thread, 0, measure, 0);
    pthread_join(thread, 0);
    answerAll(0);
}
