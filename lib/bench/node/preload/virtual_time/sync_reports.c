/* Reports syncs to LossyDisk.java, for --power-loss. Without the variable VIRTUAL_TIME_SYNCS, nothing is reported. */

/* The filter also catches these calls, which libc makes without our functions. That is slow, so only if it must. */
static const short callsThatMaySync[] = {
    SYS_pwritev2, SYS_io_submit, SYS_openat,
#ifdef __x86_64__
    SYS_open,
#endif
};

enum { SYNCS_THIS_WRITE = 0x2 | 0x4 }; /* RWF_DSYNC, RWF_SYNC */

static char reports[PATH_MAX / 2], reportOfAll[PATH_MAX];

/* Comes before the program, which may change its environment. */
static void findReports(void) {
    const char *folder = getenv("VIRTUAL_TIME_SYNCS");
    snprintf(reports, sizeof reports, "%s", folder ? folder : "");
    snprintf(reportOfAll, sizeof reportOfAll, "%s/all", reports);
}

static void reportAll(void) {
    if (*reports) raw(SYS_mkdirat, AT_FDCWD, (long) reportOfAll, 0700, 0, 0, 0);
}

/* Like stpcpy, for a number. */
static char *appendNumber(char *end, unsigned long number) {
    if (number >= 10) end = appendNumber(end, number / 10);
    *end++ = '0' + number % 10;
    *end = 0;
    return end;
}

/* The filter calls this on the program's stack for signals, where Rust leaves no room for a whole path or snprintf. */
static void reportSync(int fd, int isAlways) {
    struct stat file;
    char from[32], name[48];
    if (!*reports || raw(SYS_fstat, fd, (long) &file, 0, 0, 0, 0) || !S_ISREG(file.st_mode)) return;
    appendNumber(stpcpy(from, "/proc/self/fd/"), fd);
    char *length = stpcpy(appendNumber(name, file.st_ino), "-");
    if (isAlways) strcpy(length, "always");
    else appendNumber(length, file.st_size);
    long folder = raw(SYS_openat, AT_FDCWD, (long) reports, O_PATH | O_CLOEXEC, 0, 0, 0);
    long error = -raw(SYS_linkat, AT_FDCWD, (long) from, folder, (long) name, AT_SYMLINK_FOLLOW, 0);
    raw(SYS_close, folder, 0, 0, 0, 0, 0);
    if (error && error != EEXIST && error != EXDEV && file.st_nlink) reportAll();
}

/* O_SYNC includes the bit of O_DSYNC. */
static long reportOpen(long fd, long flags) {
    if (fd >= 0 && flags & O_DSYNC) reportSync(fd, 1);
    return fd;
}

/* Reports a call. Returns whether it has also made the call, whose result is then in `result`. */
static int reportCall(long *result, long number, long a, long b, long c, long d, long e, long f) {
    switch (number) {
    case SYS_fsync: case SYS_fdatasync: return reportSync(a, 0), 0;
    case SYS_msync:
        if (!(c & MS_ASYNC)) reportAll();
        return 0;
    case SYS_sync: case SYS_syncfs: case SYS_io_submit: case SYS_execve: case SYS_execveat: return reportAll(), 0;
#ifdef __x86_64__
    case SYS_open: return *result = reportOpen(raw(number, a, withoutSync(b), c, 0, 0, 0), b), 1;
#endif
    case SYS_openat: return *result = reportOpen(raw(number, a, b, withoutSync(c), d, 0, 0), c), 1;
    case SYS_pwritev2:
        *result = raw(number, a, b, c, d, e, f & ~SYNCS_THIS_WRITE);
        if (f & SYNCS_THIS_WRITE) reportSync(a, 0);
        return 1;
    default: return 0;
    }
}
