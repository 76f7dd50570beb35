/* What /proc says of this program, with the numbers and times that we show it. */

/* More than such a file has on a large machine. */
#define PROC_BYTES (1 << 18)

static int isInProc(const char *path) { return path && !strncmp(path, "/proc/", 6); }

static long shownNumber(long real) {
    for (Thread *thread = &first; thread; thread = thread->next) if (thread->number == real) return thread->shown;
    return real == parent ? SHOWN_PARENT : real;
}

/* Writes a number in the place of another one. */
static void replace(char *at, int64_t number) {
    char digits[24];
    int length = snprintf(digits, sizeof digits, "%lld", (long long) number);
    char *rest = at + strspn(at, "0123456789");
    memmove(at + length, rest, strlen(rest) + 1);
    memcpy(at, digits, length);
}

/* /proc/PID/stat: number, name in parentheses, state, parent; the 22nd is when it began, in hundredths of a second. */
static void retellProcess(char *text) {
    replace(text, shownNumber(numberIn(text)));
    char *at = strrchr(text, ')');
    for (int field = 2; at && field < 22; field++) {
        at = strchr(at, ' ');
        if (at++ && field + 1 == 4) replace(at, shownNumber(numberIn(at)));
    }
    if (at) replace(at, (bornAt + MONOTONIC_EPOCH) / (SECOND / 100));
}

static void retellStatus(char *text) {
    static const char *const keys[] = {"\nTgid:\t", "\nPid:\t", "\nPPid:\t", "\nNStgid:\t", "\nNSpid:\t"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        char *at = strstr(text, keys[i]);
        if (at) replace(at + strlen(keys[i]), shownNumber(numberIn(at + strlen(keys[i]))));
    }
}

/* The date at which the machine began. */
static void retellMachine(char *text) {
    char *at = strstr(text, "\nbtime ");
    if (at) replace(at + 7, (epochOf(CLOCK_REALTIME) - MONOTONIC_EPOCH) / SECOND);
}

static void retellUptime(char *text) {
    int64_t hundredths = (now + MONOTONIC_EPOCH) / (SECOND / 100);
    snprintf(text, 99, "%lld.%02d 0.00\n", (long long) hundredths / 100, (int) (hundredths % 100));
}

/* Returns an open file below /proc, or in its place one with what it would say in our time. */
static long retell(long fd, const char *path, int flags) {
    if (fd < 0 || !isSimulated() || !isInProc(path)) return fd;
    char own[32];
    snprintf(own, sizeof own, "/proc/%d/", pid);
    int isOwn = !strncmp(path, own, strlen(own)) || !strncmp(path, "/proc/self/", 11)
            || !strncmp(path, "/proc/thread-self/", 18);
    const char *name = strrchr(path, '/');
    void (*change)(char *) = isOwn && !strcmp(name, "/stat") ? retellProcess
            : isOwn && !strcmp(name, "/status") ? retellStatus
            : !strcmp(path, "/proc/stat") ? retellMachine : !strcmp(path, "/proc/uptime") ? retellUptime : 0;
    if (!change) return fd;
    char *text = calloc(1, PROC_BYTES + 1000); /* numbers can become longer */
    if (!text) return fd;
    long size = 0, n;
    while (size < PROC_BYTES && (n = raw(SYS_read, fd, (long) text + size, PROC_BYTES - size, 0, 0, 0)) > 0) size += n;
    long copy = raw(SYS_memfd_create, (long) "proc", MFD_CLOEXEC, 0, 0, 0, 0);
    if (copy >= 0) {
        change(text);
        raw(SYS_pwrite64, copy, (long) text, strlen(text), 0, 0, 0);
        raw(SYS_dup3, copy, fd, flags & O_CLOEXEC, 0, 0, 0);
        closeFile(copy);
    }
    free(text);
    return fd;
}
