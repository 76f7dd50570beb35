/* Calls of the kernel by other code than ours, which a filter catches. */

/* Locks that lend their holder's priority. Their word has the kernel's number of the holder. */
static long futexOfHolder(int *word, int command, int64_t deadline) {
    int mine = (*word & FUTEX_TID_MASK) == me->number;
    if (command == FUTEX_UNLOCK_PI) return mine ? *word = 0, wake(word, 1, ~0u), 0 : -EPERM;
    if (mine) return -EDEADLK;
    while (*word & FUTEX_TID_MASK) {
        if (deadline <= now) return -ETIMEDOUT;
        *word |= FUTEX_WAITERS;
        block(word, 0, 0, deadline);
    }
    return *word = me->number, 0;
}

static long futex(int *word, int operation, int value, const struct timespec *time, uint32_t bits) {
    int command = operation & FUTEX_CMD_MASK, hasBits = command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET;
    if (!hasBits) bits = ~0u;
    if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) return wake(word, value, bits);
    if (command == FUTEX_UNLOCK_PI || command == FUTEX_LOCK_PI)
        return futexOfHolder(word, command, time ? when(CLOCK_REALTIME, time) : FOREVER);
    if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) return -ENOSYS;
    int64_t deadline = !time || command == FUTEX_WAIT ? afterTime(time)
            : when(operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC, time);
    while (__atomic_load_n(word, __ATOMIC_SEQ_CST) == value) {
        me->bits = bits;
        int woken = block(word, 0, 0, deadline);
        me->bits = ~0u;
        if (woken) return 0;
        if (failsForSignal(deadline)) return -EINTR;
        if (!me->interruption) return -ETIMEDOUT;
    }
    return -EAGAIN;
}

/* The kernel's ppoll and pselect6. Unlike libc's functions, they write back how much of their timeout is left. */
static int pollOrSelect(long number, long a, long b, long c, long d, long e, long f) {
    struct timespec *time = (void *) (number == SYS_ppoll ? c : e);
    int64_t deadline = afterTime(time);
    int found = number == SYS_ppoll ? waitForFiles((void *) a, b, deadline, (void *) d)
            : waitForSets(a, (void *) b, (void *) c, (void *) d, deadline, f ? *(sigset_t **) f : 0);
    if (deadline != FOREVER && nanos(time)) *time = timeOf(leftUntil(deadline));
    return found;
}

/* The calls that the filter catches. What catchCall does with each is below. */
static const short caught[] = {
    SYS_rt_sigaction, SYS_rt_sigprocmask, SYS_futex, SYS_clock_gettime, SYS_gettimeofday, SYS_nanosleep,
    SYS_clock_nanosleep, SYS_sched_yield, SYS_getrandom, SYS_epoll_pwait, SYS_read, SYS_readv, SYS_write, SYS_writev,
    SYS_recvfrom, SYS_recvmsg, SYS_accept, SYS_accept4, SYS_connect, SYS_ppoll, SYS_pselect6, SYS_timerfd_create,
    SYS_timerfd_settime, SYS_timerfd_gettime, SYS_setitimer, SYS_getitimer, SYS_times, SYS_sysinfo,
    SYS_getpid, SYS_gettid, SYS_getppid, SYS_kill, SYS_tgkill, SYS_tkill, SYS_rt_sigqueueinfo, SYS_pidfd_open,
    SYS_prlimit64, SYS_getpgid, SYS_setpgid, SYS_getsid, SYS_sched_setaffinity, SYS_sched_getparam, SYS_sched_setparam,
    SYS_sched_getscheduler, SYS_sched_setscheduler, SYS_getpriority, SYS_setpriority, SYS_ioprio_get, SYS_ioprio_set,
    SYS_sched_getaffinity, SYS_io_uring_setup, SYS_rt_sigsuspend, SYS_rt_sigtimedwait, SYS_epoll_pwait2,
    SYS_execve, SYS_execveat, SYS_fsync, SYS_fdatasync, SYS_syncfs, SYS_msync, SYS_sync,
#ifdef __x86_64__
    SYS_epoll_wait, SYS_poll, SYS_select, SYS_time, SYS_alarm, SYS_pause,
#endif
};

/* SIGSYS must never be blocked, or the kernel ends the program; and its handler must stay ours. */
static long protectSignal(long number, long a, long b, long c, long d) {
    const uint64_t ours = bitOf(SIGSYS);
    uint64_t mask, action[4]; /* the kernel's form: handler, flags, restorer, mask */
    if (number == SYS_rt_sigaction && a == SIGSYS) return 0;
    if (number == SYS_rt_sigaction && b) {
        memcpy(action, (void *) b, sizeof action);
        action[3] &= ~ours;
        b = (long) action;
    } else if (b) {
        mask = *(uint64_t *) b & ~ours;
        b = (long) &mask;
    }
    return raw(number, a, b, c, d, 0, 0);
}

/* Does a call of the kernel as the functions above do; returns what the kernel would. */
static long doCall(long number, long a, long b, long c, long d, long e, long f) {
    if (number == SYS_rt_sigaction || number == SYS_rt_sigprocmask) return protectSignal(number, a, b, c, d);
    if (simulator >= 0 && !isKnown) misfit = HAS_OTHER_THREADS;
    long n;
    if (*reports && reportCall(&n, number, a, b, c, d, e, f)) return n;
    if (!isSimulated()) return raw(number, a, b, c, d, e, f);
    switch (number) {
    case SYS_futex: return futex((int *) a, b, c, (void *) d, f);
    case SYS_clock_gettime: n = clock_gettime(a, (void *) b); break;
    case SYS_gettimeofday: n = gettimeofday((void *) a, 0); break;
    case SYS_nanosleep: n = nanosleep((void *) a, (void *) b); break;
    case SYS_clock_nanosleep: return -clock_nanosleep(a, b, (void *) c, (void *) d);
    case SYS_sched_yield: n = sched_yield(); break;
    case SYS_getrandom: n = getrandom((void *) a, b, c); break;
    case SYS_epoll_pwait: n = epoll_pwait(a, (void *) b, c, d, (void *) e); break;
    case SYS_epoll_pwait2: n = waitForEvents(a, (void *) b, c, afterTime((void *) d), (void *) e); break;
    case SYS_read: n = read(a, (void *) b, c); break;
    case SYS_readv: n = readv(a, (void *) b, c); break;
    case SYS_write: n = write(a, (void *) b, c); break;
    case SYS_writev: n = writev(a, (void *) b, c); break;
    case SYS_recvfrom: n = recvfrom(a, (void *) b, c, d, (void *) e, (void *) f); break;
    case SYS_recvmsg: n = recvmsg(a, (void *) b, c); break;
    case SYS_accept: n = accept(a, (void *) b, (void *) c); break;
    case SYS_accept4: n = accept4(a, (void *) b, (void *) c, d); break;
    case SYS_connect: n = connect(a, (void *) b, c); break;
    case SYS_ppoll: case SYS_pselect6: n = pollOrSelect(number, a, b, c, d, e, f); break;
    case SYS_timerfd_create: n = timerfd_create(a, b); break;
    case SYS_timerfd_settime: n = timerfd_settime(a, b, (void *) c, (void *) d); break;
    case SYS_timerfd_gettime: n = timerfd_gettime(a, (void *) b); break;
    case SYS_setitimer: n = setitimer(a, (void *) b, (void *) c); break;
    case SYS_getitimer: n = getitimer(a, (void *) b); break;
    case SYS_times: return times((void *) a);
    case SYS_sysinfo: n = sysinfo((void *) a); break;
    case SYS_getpid: return getpid();
    case SYS_gettid: return gettid();
    case SYS_getppid: return getppid();
    case SYS_rt_sigqueueinfo: case SYS_pidfd_open: case SYS_prlimit64:
    case SYS_getpgid: case SYS_setpgid: case SYS_getsid: case SYS_sched_setaffinity: case SYS_sched_getparam:
    case SYS_sched_setparam: case SYS_sched_getscheduler: case SYS_sched_setscheduler:
        return raw(number, realNumber(a), b, c, d, e, f);
    case SYS_getpriority: case SYS_setpriority: case SYS_ioprio_get: case SYS_ioprio_set:
        return raw(number, a, realNumber(b), c, d, e, f);
    case SYS_execve: case SYS_execveat: return handOver(), raw(number, a, b, c, d, e, f);
    case SYS_kill: return signalProcess(a, b);
    case SYS_tkill: return signalThread(pid, a, b);
    case SYS_tgkill: return signalThread(a, b, c);
    case SYS_rt_sigsuspend: return awaitSignal((void *) a);
    case SYS_rt_sigtimedwait: return takeSignal((void *) a, (void *) b, (void *) c);
    case SYS_sched_getaffinity: return showProcessors(b, (void *) c);
    case SYS_fsync: case SYS_fdatasync: case SYS_syncfs: return syncFile(number, a);
    case SYS_msync: return syncMapping(a, b, c);
    case SYS_sync: return 0;
    case SYS_io_uring_setup: return -ENOSYS;
#ifdef __x86_64__
    case SYS_epoll_wait: n = epoll_wait(a, (void *) b, c, d); break;
    case SYS_poll: n = poll((void *) a, b, c); break;
    case SYS_select: n = select(a, (void *) b, (void *) c, (void *) d, (void *) e); break;
    case SYS_time: return time((void *) a);
    case SYS_alarm: return alarm(a);
    case SYS_pause: return awaitSignal(0);
#endif
    default: return raw(number, a, b, c, d, e, f);
    }
    return n == -1 ? -errno : n;
}

long syscall(long number, ...) {
    va_list list;
    va_start(list, number);
    long a = va_arg(list, long), b = va_arg(list, long), c = va_arg(list, long);
    long d = va_arg(list, long), e = va_arg(list, long), f = va_arg(list, long);
    va_end(list);
    return result(isSimulated() ? doCall(number, a, b, c, d, e, f) : raw(number, a, b, c, d, e, f));
}

/* Tells the self-test that the filter works. */
static volatile sig_atomic_t hasCaughtCall;

static void catchCall(int signal, siginfo_t *info, void *given) {
    (void) signal;
    hasCaughtCall = 1;
    int error = errno;
    ucontext_t *context = given;
#ifdef __x86_64__
    greg_t *r = context->uc_mcontext.gregs;
    r[REG_RAX] = doCall(info->si_syscall, r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]);
#else
    unsigned long long *r = context->uc_mcontext.regs;
    r[0] = doCall(info->si_syscall, r[0], r[1], r[2], r[3], r[4], r[5]);
#endif
    if (info->si_syscall == SYS_rt_sigprocmask) /* otherwise the mask from before comes back when the handler ends */
        raw(SYS_rt_sigprocmask, SIG_BLOCK, 0, (long) &context->uc_sigmask, 8, 0, 0);
    errno = error;
}

#ifdef __x86_64__
/* Where a signal handler returns to: it calls rt_sigreturn. Inside a function, a compiler may place it in the way. */
__attribute__((visibility("hidden"))) void returnFromSignal(void);
__asm__(".pushsection .text\nreturnFromSignal: mov $15, %rax\nsyscall\n.popsection");
#endif

static void doNothing(void) {}

/*
 * A filter survives exec, but its handler does not, and libc calls the kernel before any constructor runs. So this is
 * the resolver of an indirect function, which the loader calls even earlier, while it relocates. It must not use libc.
 */
__attribute__((used)) static void (*installHandler(void))(void) {
    uint64_t action[4] = {(uint64_t) catchCall, SA_SIGINFO | SA_ONSTACK | SA_NODEFER, 0, 0};
#ifdef __x86_64__
    action[1] |= 0x04000000; /* SA_RESTORER */
    action[2] = (uint64_t) returnFromSignal;
#endif
    raw(SYS_rt_sigaction, SIGSYS, (long) action, 0, 8, 0, 0);
    return doNothing;
}

/* The loader resolves this function only if some code calls it. */
__attribute__((visibility("hidden"), ifunc("installHandler"))) void requireHandler(void);

/*
 * The code whose calls are caught: the program's own, and libc's. Not all code is, because the filter also holds for
 * programs that this one starts. Their code lies elsewhere.
 */
typedef struct {
    uint64_t libc;
    uint64_t from[4], to[4];
    int count;
} Code;

/* The filter compares 32 bits at a time, so a range that crosses a multiple of 4 GB is split there. */
static void addCode(Code *code, uint64_t from, uint64_t to) {
    while (from <= to && code->count < 4) {
        uint64_t border = from | UINT32_MAX;
        code->from[code->count] = from;
        code->to[code->count++] = to < border ? to : border;
        from = border + 1;
    }
}

static int findCode(struct dl_phdr_info *object, size_t size, void *given) {
    (void) size;
    Code *code = given;
    int isWanted = !*object->dlpi_name; /* the program itself */
    for (int pass = 0; pass < 2; pass++) {
        for (int i = 0; i < object->dlpi_phnum; i++) {
            const ElfW(Phdr) *part = &object->dlpi_phdr[i];
            uint64_t from = object->dlpi_addr + part->p_vaddr, to = from + part->p_memsz;
            if (part->p_type != PT_LOAD || !(part->p_flags & PF_X)) continue;
            if (pass == 0) isWanted |= code->libc >= from && code->libc < to;
            else if (isWanted) addCode(code, from, to);
        }
    }
    return 0;
}

/* Asks the kernel to send SIGSYS for the calls in `caught`, if the code that makes them is the program's or libc's. */
static void filterCalls(void) {
    Code code = {.libc = (uint64_t) dlsym(RTLD_NEXT, "read")};
    dl_iterate_phdr(findCode, &code);
    enum { CALLS = sizeof caught / sizeof *caught, SYNC_CALLS = sizeof callsThatMaySync / sizeof *callsThatMaySync };
    struct sock_filter filter[8 * 4 + CALLS + SYNC_CALLS + 6];
    int n = 0;
#define STEP(...) filter[n++] = (struct sock_filter) __VA_ARGS__
    STEP(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)));
    /* With clone3, libc starts programs without any handler of signals: SIGSYS would end them. It then uses clone. */
    STEP(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clone3, 0, 1));
    STEP(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS));
    int count = *reports ? CALLS + SYNC_CALLS : CALLS;
    for (int i = 0; i < count; i++) {
        int call = i < CALLS ? caught[i] : callsThatMaySync[i - CALLS];
        STEP(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, count - i, 0));
    }
    STEP(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
    for (int i = 0; i < code.count; i++) {
        STEP(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer) + 4));
        STEP(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, code.from[i] >> 32, 0, 4));
        STEP(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer)));
        STEP(BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, (uint32_t) code.from[i], 0, 2));
        STEP(BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, (uint32_t) code.to[i], 1, 0));
        STEP(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP));
    }
    STEP(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog) {n, filter});
}
