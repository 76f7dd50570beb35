/* Clocks and sleep. */

static int64_t nanos(const struct timespec *time) { return time->tv_sec * SECOND + time->tv_nsec; }
static int isTime(const struct timespec *time) { return time->tv_sec >= 0 && (uint64_t) time->tv_nsec < SECOND; }
static int64_t after(int64_t wait) { return wait < 0 || wait > FOREVER - now ? FOREVER : now + wait; }
static int64_t afterMillis(int millis) { return millis < 0 ? FOREVER : after(millis * (SECOND / 1000)); }
static int64_t afterTime(const struct timespec *time) { return time ? after(nanos(time)) : FOREVER; }
static int64_t leftUntil(int64_t deadline) { return deadline > now ? deadline - now : 0; }
static struct timespec timeOf(int64_t nanos) { return (struct timespec) {nanos / SECOND, nanos % SECOND}; }

static int isWallClock(clockid_t clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

/* What a clock shows, less the simulation's time. */
static int64_t epochOf(clockid_t clock) { return isWallClock(clock) ? WALL_EPOCH - wallLag : MONOTONIC_EPOCH; }

/* When a clock shows this time, unless it is set before then: a wait that has begun keeps its length. */
static int64_t when(clockid_t clock, const struct timespec *time) {
    int64_t n = nanos(time) - epochOf(clock);
    return n < 0 ? 0 : n;
}

/* The clock that a time belongs to, where a function of libc leaves that open. */
static clockid_t clockOf(const struct timespec *time) {
    return nanos(time) > WALL_EPOCH / 2 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!isSimulated() || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0)
        return result(raw(SYS_clock_gettime, clock, (long) time, 0, 0, 0, 0));
    noteClockRead();
    int64_t n = now + epochOf(clock);
    *time = (struct timespec) {n / SECOND, n % SECOND};
    return 0;
}

/* A start script runs in real time, but its date begins at the node's. Otherwise two restarts could share a second. */
static int64_t scriptOffset;

static int64_t date(void) {
    struct timespec exact;
    clock_gettime(CLOCK_REALTIME, &exact);
    return nanos(&exact) + scriptOffset;
}

int gettimeofday(struct timeval *time, void *zone) {
    (void) zone;
    struct timespec exact = timeOf(date());
    *time = (struct timeval) {exact.tv_sec, exact.tv_nsec / 1000};
    return 0;
}

int timespec_get(struct timespec *time, int base) {
    return base == TIME_UTC && !clock_gettime(CLOCK_REALTIME, time) ? base : 0;
}

time_t time(time_t *seconds) {
    struct timespec exact = timeOf(date());
    if (seconds) *seconds = exact.tv_sec;
    return exact.tv_sec;
}

/* How long the machine runs, in hundredths of a second; and the processor time of this program, which is real. */
clock_t times(struct tms *used) {
    long hundredths = raw(SYS_times, (long) used, 0, 0, 0, 0, 0);
    return isSimulated() && hundredths >= 0 ? (now + MONOTONIC_EPOCH) / (SECOND / 100) : result(hundredths);
}

int sysinfo(struct sysinfo *machine) {
    long error = raw(SYS_sysinfo, (long) machine, 0, 0, 0, 0, 0);
    if (isSimulated() && !error) machine->uptime = (now + MONOTONIC_EPOCH + SECOND - 1) / SECOND;
    return result(error);
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left) {
    if (!isSimulated()) return -raw(SYS_clock_nanosleep, clock, flags, (long) time, (long) left, 0, 0);
    if (!isTime(time)) return EINVAL;
    int64_t until = flags & TIMER_ABSTIME ? when(clock, time) : after(nanos(time));
    block(0, 0, 0, until);
    endIfCancelled();
    if (!me->interruption || now >= until) return 0;
    if (left && !(flags & TIMER_ABSTIME)) *left = timeOf(until - now);
    return EINTR;
}

int nanosleep(const struct timespec *time, struct timespec *left) {
    int error = clock_nanosleep(CLOCK_MONOTONIC, 0, time, left);
    return error ? errno = error, -1 : 0;
}

int usleep(useconds_t micros) {
    return nanosleep(&(struct timespec) {micros / 1000000, micros % 1000000 * 1000L}, 0);
}

unsigned sleep(unsigned seconds) {
    struct timespec left = {0, 0};
    return nanosleep(&(struct timespec) {seconds, 0}, &left) ? left.tv_sec : 0;
}

int sched_yield(void) {
    if (!isSimulated()) return raw(SYS_sched_yield, 0, 0, 0, 0, 0, 0);
    noteClockRead();
    passTurn();
    return 0;
}
