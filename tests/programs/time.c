// Sleeps, and waits for threads, timers, signals, files and other programs.
//     cc -o time time.c -lpthread
#define _GNU_SOURCE
#include "checks.h"
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static sem_t semaphore;
static volatile int alarms;

static void ring(int signal) { alarms += signal == SIGALRM; }

static void *wakeLater(void *unused) {
    sleep(5);
    pthread_mutex_lock(&lock);
    pthread_cond_signal(&condition);
    pthread_mutex_unlock(&lock);
    sem_post(&semaphore);
    return unused;
}

static void sleepAndWait(void) {
    struct timespec nap = {7, 500000000};
    TAKES("sleep", 9, sleep(9));
    TAKES("nanosleep", 7.5, nanosleep(&nap, 0));
    TAKES("poll", 3, poll(0, 0, 3000));
    TAKES("select", 2, select(0, 0, 0, 0, &(struct timeval) {2, 0}));
    TAKES("epoll", 4, epoll_wait(epoll_create1(0), &(struct epoll_event) {0}, 1, 4000));
#ifdef SYS_epoll_pwait2
    TAKES("epoll_pwait2", 7.5, syscall(SYS_epoll_pwait2, epoll_create1(0), &(struct epoll_event) {0}, 1, &nap, 0, 8));
#endif
    double wall = seconds(CLOCK_REALTIME);
    sleep(1);
    CHECK("the wall clock", seconds(CLOCK_REALTIME) - wall > 0.99 && seconds(CLOCK_REALTIME) - wall < 1.1);
    CHECK("time()", time(0) == (time_t) seconds(CLOCK_REALTIME));
    struct stat program; // the dates of files are in real time
    CHECK("a date before today", !stat("/proc/self/exe", &program) && time(0) > program.st_mtime);
}

static void waitForThreads(void) {
    pthread_t thread;
    struct timespec until;
    pthread_create(&thread, 0, wakeLater, 0);
    pthread_mutex_lock(&lock);
    TAKES("a condition", 5, pthread_cond_wait(&condition, &lock));
    clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += 3;
    int result = 0;
    TAKES("a condition that nobody signals", 3, result = pthread_cond_timedwait(&condition, &lock, &until));
    CHECK("its result", result == ETIMEDOUT);
    pthread_mutex_unlock(&lock);
    TAKES("a semaphore that is free", 0, sem_wait(&semaphore));
    pthread_join(thread, 0);
}

static void sayGoodbye(void *unused) {
    (void) unused;
    sleep(2);
    sem_post(&semaphore);
}

static void *leave(void *key) {
    pthread_setspecific(*(pthread_key_t *) key, key);
    return 0;
}

// When a thread ends, it frees what is its own, and may wait for others, and wake them.
static void waitForDestructors(void) {
    pthread_key_t key;
    pthread_t thread;
    pthread_key_create(&key, sayGoodbye);
    pthread_create(&thread, 0, leave, &key);
    TAKES("what a thread does when it ends", 2, sem_wait(&semaphore));
    pthread_join(thread, 0);
}

static void waitForTimers(void) {
    uint64_t ticks = 0;
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    timerfd_settime(timer, 0, &(struct itimerspec) {{1, 0}, {2, 0}}, 0);
    TAKES("a timer", 2, CHECK("its first tick", read(timer, &ticks, 8) == 8 && ticks == 1));
    TAKES("a timer's second tick", 1, CHECK("its second tick", read(timer, &ticks, 8) == 8 && ticks == 1));
    close(timer);
    signal(SIGALRM, ring);
    alarm(2);
    sleep(3);
    CHECK("an alarm", alarms == 1);
}

static void waitForSocket(void) {
    int ends[2];
    struct timeval limit = {3, 0};
    CHECK("a pair of sockets", !socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
    setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    TAKES("a socket with a limit", 3, CHECK("its result", read(ends[0], &limit, 1) < 0 && errno == EAGAIN));
}

// The main thread of many programs does only this.
static void waitForSignals(void) {
    int number = 0;
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGALRM);
    alarm(2);
    TAKES("pause", 2, pause());
    sigprocmask(SIG_BLOCK, &set, 0);
    alarm(3);
    TAKES("sigwait", 3, CHECK("its signal", !sigwait(&set, &number) && number == SIGALRM));
    TAKES("a signal that does not come", 4, sigtimedwait(&set, 0, &(struct timespec) {4, 0}));
    sigprocmask(SIG_UNBLOCK, &set, 0);
    CHECK("the alarm of pause", alarms == 2);
}

// A busy loop must end, and other threads must run beside it.
static void loopForTime(void) {
    double begin = seconds(CLOCK_MONOTONIC);
    while (seconds(CLOCK_MONOTONIC) < begin + 20) { }
    CHECK("a loop that reads the clock", passed(begin, 20));
    begin = seconds(CLOCK_MONOTONIC);
    int ends[2];
    CHECK("a pipe", !pipe(ends));
    struct pollfd input = {ends[0], POLLIN, 0};
    while (seconds(CLOCK_MONOTONIC) < begin + 20) poll(&input, 1, 0);
    CHECK("a loop that asks for input", passed(begin, 20));
    for (int i = 0; i < 1000; i++) sched_yield();
}

// What a program starts lives in real time, but the simulation waits for it.
static void startProgram(void) {
    char word[16] = "";
    double begin = seconds(CLOCK_MONOTONIC);
    FILE *child = popen("sleep 0.02; echo done", "r"); // the simulator waits at least 50 ms for an idle child
    CHECK("the output of another program", fgets(word, sizeof word, child) && !strcmp(word, "done\n"));
    CHECK("its status", pclose(child) == 0);
    CHECK("time while it runs", passed(begin, 0));
}

static void lookAround(void) {
    cpu_set_t processors;
    CHECK("the number of processors", sysconf(_SC_NPROCESSORS_ONLN) == 2);
    CHECK("the set of processors", !sched_getaffinity(0, sizeof processors, &processors)
            && CPU_COUNT(&processors) == 2);
    CHECK("the process's number", getpid() >= 5000000 && kill(getpid(), 0) == 0);
}

int main(void) {
    pthread_t thread;
    sem_init(&semaphore, 0, 0);
    sleepAndWait();
    waitForThreads();
    waitForDestructors();
    waitForTimers();
    waitForSocket();
    waitForSignals();
    loopForTime();
    startProgram();
    lookAround();
    pthread_create(&thread, 0, answerAll, 0);
    pthread_exit(0); // the program goes on without its first thread
}
