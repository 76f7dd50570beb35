/*
 * Reports syncs to LossyDisk.java. Only the library for --power-loss has this part: a library of another size would
 * move the addresses of programs, and change the runs of their seeds.
 */
#ifdef REPORTS_SYNCS

/* Calls that the filter must catch, too, because libc makes them without our functions. */
#ifdef __x86_64__
#define CALLS_THAT_MAY_SYNC SYS_pwritev2, SYS_io_submit, SYS_openat, SYS_open,
#else
#define CALLS_THAT_MAY_SYNC SYS_pwritev2, SYS_io_submit, SYS_openat,
#define SYS_open (-1)
#endif

enum { SYNCS_THIS_WRITE = 0x2 | 0x4 }; /* RWF_DSYNC, RWF_SYNC */

static char reports[PATH_MAX / 2];

/* Comes before the program, which may change its environment. */
static void findReports(void) {
    const char *folder = getenv("VIRTUAL_TIME_SYNCS");
    snprintf(reports, sizeof reports, "%s", folder ? folder : "");
}

static void reportAll(void) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/all", reports);
    if (*reports) raw(SYS_mkdirat, AT_FDCWD, (long) path, 0700, 0, 0, 0);
}

static void reportSync(int fd, int isAlways) {
    struct stat file;
    char from[32], to[PATH_MAX];
    if (!*reports || raw(SYS_fstat, fd, (long) &file, 0, 0, 0, 0) || !S_ISREG(file.st_mode)) return;
    snprintf(from, sizeof from, "/proc/self/fd/%d", fd);
    snprintf(to, sizeof to, isAlways ? "%s/%lu-always" : "%s/%lu-%ld", reports, file.st_ino, file.st_size);
    long error = -raw(SYS_linkat, AT_FDCWD, (long) from, AT_FDCWD, (long) to, AT_SYMLINK_FOLLOW, 0);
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
    case SYS_open: return *result = reportOpen(raw(number, a, withoutSync(b), c, 0, 0, 0), b), 1;
    case SYS_openat: return *result = reportOpen(raw(number, a, b, withoutSync(c), d, 0, 0), c), 1;
    case SYS_pwritev2:
        *result = raw(number, a, b, c, d, e, f & ~SYNCS_THIS_WRITE);
        if (f & SYNCS_THIS_WRITE) reportSync(a, 0);
        return 1;
    default: return 0;
    }
}

#else
#define CALLS_THAT_MAY_SYNC
#define findReports() ((void) 0)
#define reportOpen(fd, flags) (fd)
#endif
