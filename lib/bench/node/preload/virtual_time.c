/*
 * Lets a simulator decide what time it is for an ordinary program, which knows nothing of it. The program's clocks,
 * sleeps, timers, random numbers and the order of its threads then come from the simulator, so a run can be repeated.
 *
 *     cc -O2 -shared -fPIC -Wl,-z,initfirst -o virtual_time.so virtual_time.c -ldl -lpthread
 *     LD_PRELOAD=./virtual_time.so VIRTUAL_TIME_SOCKET=... VIRTUAL_TIME_NODE=1 ... ./node
 *
 * One thread of the program runs at a time: it has the turn. It keeps the turn until it waits for something. Then the
 * next thread that can go on gets it. When no thread can, the program tells the simulator until when it waits. The
 * simulator answers with a new time: either that, or an earlier one at which it has written to the program's stdin.
 * Computing takes no time.
 *
 * Three ways lead here, because programs wait in three ways:
 *   - functions of libc that wait, or that tell the time, are replaced in the part for their topic, such as clocks.c;
 *   - other code in libc, and programs that call the kernel themselves (Go), run into a filter (seccomp). The kernel
 *     then sends SIGSYS instead of doing the call, and the signal's handler (syscall_filter.c) does the same;
 *   - Go reads the clock in the vDSO, a library that the kernel maps. We hide it before Go looks for it.
 *
 * Code here must not call functions of libc that may wait: they would come back to us. Use raw().
 *
 * This file has the start, and what all parts share. Each part is a file in the folder virtual_time.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <ucontext.h>
#include <unistd.h>

#ifndef SYS_epoll_pwait2 /* Linux 5.11; it has one number everywhere */
#define SYS_epoll_pwait2 441
#endif

#ifndef SYS_pidfd_open /* Linux 5.3 */
#define SYS_pidfd_open 434
#endif

#ifndef __GLIBC__
#error "this needs glibc: others start libraries without the program's arguments"
#endif

#define FOREVER INT64_MAX
#define SECOND 1000000000LL

/*
 * What the clocks of a program show when the simulation begins. It is May 2033: some programs count from a day of their
 * own, such as that when they were written, and fail if it has yet to come.
 */
#define WALL_EPOCH (2000000000 * SECOND)
#define MONOTONIC_EPOCH SECOND

/* How many processors a program sees. One thread runs at a time all the same. */
#define PROCESSORS 2

/* After this many bytes of output in one turn, the simulator gets a turn: a flood must not stop the clock. */
#define OUTPUT_PER_TURN (1 << 20)

/* After so many calls in one turn that did not wait, other threads get theirs. */
#define MOST_CALLS 100

/* Reading the clock takes so long, because a loop that waits for a moment must end. */
#define CLOCK_COST 100

/*
 * The same for .NET, which measures how long the processor pauses: it pauses more and more often, until its clock has
 * gone on by 10 us.
 */
#define DOTNET_CLOCK_COST 4000

/* A busy loop is a program that asks for something, or reads the clock, more often than this without ever waiting. */
#define MOST_CLOCK_READS 1000

/* A thread that fails to get a mutex this often in one turn spins on it. Locks that spin only at first stop sooner. */
#define MAX_FAILED_LOCKS 100000

/* A busy loop goes on in steps of this length, so that it ends soon, and the rest of the world keeps up with it. */
#define BUSY_STEP (SECOND / 100)

/* The numbers of processes and threads that a program sees. They begin above any real one. */
#define FIRST_PID 5000000
#define SHOWN_PARENT (FIRST_PID - 1)

/* Where our numbers of timers begin: the kernel gives small ones. */
#define FIRST_TIMER 1000000

static int simulator = -1; /* where its answers are read; below 0 in a process that lives in real time */
static int threadFolder;   /* where the kernel shows the threads of this process */
static int64_t now, lastAnswer;
static int64_t wallLag; /* how far the wall clock has been set back */
static int64_t bornAt; /* when this process began */
static int inputCapacity;  /* of the pipe on stdin, in bytes */
static int outputCapacity; /* of the smaller of the pipes on stdout and stderr */
static int heldInput;      /* bytes that the simulator has sent, and holds back until stdin is empty */
static int isInputEmpty;   /* whether a poll has found stdin empty since the last answer: nobody else fills it */
static int outputInPipes;  /* bytes written to stdout and stderr since the simulator emptied them */
static int outputInTurn;   /* bytes written to them since its last answer */
static int hasPrinted, mayHavePrinted, mayHaveLogged; /* since its last answer */
static uint64_t seed, randomState;
static int pid, shownPid, parent;
static int misfit;

/* Whether a signal has ended a wait, and if so, whether its handler has SA_RESTART. */
typedef enum { UNINTERRUPTED, INTERRUPTED, RESTARTABLE } Interruption;

typedef struct Thread {
    int hasTurn; /* a futex of its own */
    int runnable, finished;
    int rounds;            /* of its destructors, when it ends */
    int64_t deadline;      /* when it goes on in any case */
    const void *address;   /* what it waits for: a futex, a lock, a condition, another thread */
    uint32_t bits;         /* of a futex: which wake-ups concern it */
    struct pollfd *files;  /* or files */
    int fileCount;
    int64_t polledAt;      /* in which step these files were not ready */
    int number;            /* the kernel's, once it has begun */
    int shown;             /* what the program takes for that */
    uint64_t signals;      /* from timers and other threads: they wait for its turn, and then wake it */
    uint64_t awaited;      /* signals that it takes without their handlers */
    uint64_t blocked;      /* its signal mask, while others have the turn */
    Interruption interruption; /* of its last wait */
    pthread_t id;
    struct Thread *next;
} Thread;

static Thread first = {.deadline = FOREVER, .runnable = 1, .bits = ~0u};
static Thread *last = &first;
static __thread Thread *me;
static __thread int isKnown; /* also while `me` is not set */
static int64_t steps;  /* grows with each answer, and when a thread goes on: only then can files become ready */
static int calls;      /* of the current turn */
static int failedLocks; /* of the current turn: tries of a mutex that another thread holds */
static int vainCalls;  /* in a row: questions such as "is there input?" whose answer was no */
static int clockReads; /* since all threads waited */
static int clockCost = CLOCK_COST;
static int anyCancelled; /* whether a thread ever was */
static int leaving;    /* the kernel's number of the thread that has ended last, until it is gone */

/* Not inlined, to keep the library small: see ShimBuild.java. */
__attribute__((noinline)) static void *lookUp(void **cache, const char *name) {
    if (!*cache) *cache = dlsym(RTLD_NEXT, name);
    return *cache;
}

/* The function of libc that one of ours stands in front of. */
#define LIBC(name) ({ \
    static void *real; \
    (__typeof__(&name)) lookUp(&real, #name); \
})

static long raw(long number, long a, long b, long c, long d, long e, long f) {
#ifdef __x86_64__
    long result;
    register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
    __asm__ volatile("syscall" : "=a"(result) : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                     : "rcx", "r11", "memory");
    return result;
#else
    register long x8 __asm__("x8") = number, x0 __asm__("x0") = a, x1 __asm__("x1") = b, x2 __asm__("x2") = c;
    register long x3 __asm__("x3") = d, x4 __asm__("x4") = e, x5 __asm__("x5") = f;
    __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
    return x0;
#endif
}

/* What libc's functions return for a result of the kernel. */
static long result(long n) {
    if (n >= 0 || n < -4095) return n;
    errno = -n;
    return -1;
}

/* Whether the current thread lives in the simulator's time. */
static int isSimulated(void) { return simulator >= 0 && me; }

/* Without libc's functions for it, whose names differ between versions: a package brings the library to any of them. */
static uint64_t numberIn(const char *text) {
    uint64_t number = 0;
    while (*text == ' ') text++;
    while (*text >= '0' && *text <= '9') number = 10 * number + (*text++ - '0');
    return number;
}

/* The kernel's number of a thread or process that the program may know by another one. */
static long realNumber(long shown) {
    for (Thread *thread = &first; isSimulated() && thread; thread = thread->next)
        if (thread->shown == shown) return thread->number;
    return isSimulated() && shown == SHOWN_PARENT ? parent : shown;
}

#include "virtual_time/conversation.c"
#include "virtual_time/turns.c"
#include "virtual_time/clocks.c"
#include "virtual_time/signals.c"
#include "virtual_time/timers.c"
#include "virtual_time/pipes.c"
#include "virtual_time/files.c"
#include "virtual_time/threads.c"
#include "virtual_time/identity.c"
#include "virtual_time/proc.c"
#include "virtual_time/syncs.c"
#include "virtual_time/sync_reports.c"
#include "virtual_time/paths.c"
#include "virtual_time/exec.c"
#include "virtual_time/syscall_filter.c"

/* Programs that only start the one that was meant. They run in real time. */
static int isStarter(const char *program) {
    static const char *const starters[] = {"sh", "bash", "dash", "zsh", "ksh", "fish", "busybox", "env", "setarch",
                                           "nice", "ionice", "taskset", "stdbuf", "timeout", "setsid", "tini"};
    const char *slash = strrchr(program, '/');
    for (size_t i = 0; i < sizeof starters / sizeof *starters; i++)
        if (!strcmp(slash ? slash + 1 : program, starters[i])) return 1;
    return 0;
}

/*
 * Whether this process is the one that the simulator waits for: the first that is no starter. It writes its number into
 * the environment, so that programs that it starts know that they are not. (In place: setenv would move all variables,
 * and Go looks for the vDSO behind them.)
 */
static int isChosen(const char *program) {
    char *variable = getenv("VIRTUAL_TIME_PID"), *start = getenv("VIRTUAL_TIME_START");
    if (!variable) return 0;
    if (isStarter(program)) {
        if (*variable == ' ' && start) scriptOffset = WALL_EPOCH + (int64_t) numberIn(start) - date();
        return isStartedByNode = 1, 0; /* unless it reads the messages itself */
    }
    size_t room = strlen(variable) + 1;
    if (*variable == ' ') {
        int length = snprintf(variable, room, "%d", pid);
        memset(variable + length, ' ', room - length - 1);
    }
    isStartedByNode = numberIn(variable) != (uint64_t) pid;
    return !isStartedByNode;
}

/*
 * Erlang's virtual machine polls, and its own helpers answer it in real time. It is known by its file, because a script
 * in Erlang or Elixir (escript) gives it another name.
 */
static int isErlang(const char *program) {
    const char *name = strrchr(program, '/');
    return name != 0 && strncmp(name, "/beam.", 6) == 0;
}

/*
 * Keeps .NET from making files for debuggers, which a killed program leaves behind. It is the program `dotnet`, or one
 * that lies beside its code. What it is told stands in the place of a variable that only Go reads: see PreloadProcess.
 */
static void quietDotnet(char *program, char **environment) {
    const char *name = strrchr(program, '/');
    size_t length = strlen(program);
    if (!name || length + 4 >= PATH_MAX) return;
    int isDotnet = !strcmp(name, "/dotnet")
            || !raw(SYS_faccessat, AT_FDCWD, (long) strcat(program, ".dll"), F_OK, 0, 0, 0);
    program[length] = 0;
    for (; isDotnet && *environment; environment++)
        if (!strncmp(*environment, "GODEBUG=", 8)) *environment = "DOTNET_EnableDiagnostics=0";
}

static void afterFork(void) {
    closeFile(simulator);
    closePipe(questions);
    simulator = -1;
}

/*
 * Addresses decide the order of some sets. So the program begins again with fixed ones. Programs that it starts get
 * random ones again, because of the filter: see findCode.
 */
static void fixAddresses(char **arguments, char **environment) {
    int kind = personality(0xffffffff);
    char program[PATH_MAX] = "";
    if (personality(kind ^ ADDR_NO_RANDOMIZE) != -1 && !(kind & ADDR_NO_RANDOMIZE)
            && readlink("/proc/self/exe", program, sizeof program - 1) > 0) execve(program, arguments, environment);
}

static void hideClock(char **environment) {
    while (*environment++);
    for (ElfW(auxv_t) *entry = (void *) environment; entry->a_type != AT_NULL; entry++) {
        if (entry->a_type == AT_SYSINFO_EHDR) entry->a_type = AT_IGNORE; /* the vDSO */
        if (entry->a_type == AT_RANDOM) getrandom((void *) entry->a_un.a_val, 16, 0);
    }
}

/*
 * Shows ShimBuild.java that the library loads and can catch a call, and whether addresses can be fixed. It runs in
 * place of the program.
 */
static void selfTest(void) {
    const char *report = personality(ADDR_NO_RANDOMIZE) == -1 ? "random addresses\n" : "fixed addresses\n";
    filterCalls();
    LIBC(getppid)();
    if (!hasCaughtCall) report = "no seccomp\n";
    raw(SYS_write, STDOUT_FILENO, (long) report, strlen(report), 0, 0, 0);
    raw(SYS_exit_group, 0, 0, 0, 0, 0, 0);
}

/* Begins before any other library, because some read the clock when they are loaded: see ShimBuild.java. */
__attribute__((constructor)) static void start(int argc, char **arguments, char **environment) {
    environ = environment; /* libc sets it later */
    requireHandler();
    pid = raw(SYS_getpid, 0, 0, 0, 0, 0, 0);
    if (getenv("VIRTUAL_TIME_SELF_TEST")) selfTest();
    if (!isChosen(argc ? arguments[0] : "")) return;
    fixAddresses(arguments, environment);
    isKnown = 1; /* after an exec, the earlier filter catches our calls of libc already */
    simulator = greet(0);
    if (simulator < 0) return;
    const char *given = getenv("VIRTUAL_TIME_SEED");
    randomState = seed = given ? numberIn(given) : 1;
    shownPid = FIRST_PID + seed % 1000000;
    takeOver();
    findReports();
    parent = raw(SYS_getppid, 0, 0, 0, 0, 0, 0);
    threadFolder = moveAway(raw(SYS_openat, AT_FDCWD, (long) "/proc/self/task", O_PATH | O_CLOEXEC, 0, 0, 0));
    char program[PATH_MAX] = "";
    raw(SYS_readlinkat, AT_FDCWD, (long) "/proc/self/exe", (long) program, sizeof program - 1, 0, 0);
    if (isErlang(program)) misfit = IS_ERLANG;
    quietDotnet(program, environment);
    me = &first;
    first.id = pthread_self();
    first.number = pid;
    first.shown = shownPid;
    pthread_key_create(&ending, end);
    pthread_setspecific(ending, me);
    pthread_atfork(0, 0, afterFork);
    prctl(PR_SET_CHILD_SUBREAPER, 1); /* so that we also know of those whose parent has ended */
    measurePipes();
    hideClock(environment);
    filterCalls();
}
