/*
 * Files by their names. Below /proc, a program looks for itself by the numbers that we show it. And opening a named
 * pipe waits until somebody opens its other end.
 */

#define PROC_PATH 128

/* Returns a path as the kernel knows it; `room` has PROC_PATH bytes for that. */
static const char *realPath(const char *path, char *room) {
    if (!isSimulated() || !isInProc(path) || strlen(path) >= PROC_PATH) return path;
    char *to = room;
    for (const char *from = path; *from; ) {
        if (*from >= '0' && *from <= '9' && from[-1] == '/') {
            to += snprintf(to, room + PROC_PATH - to, "%ld", realNumber(numberIn(from))); /* ours are never shorter */
            while (*from >= '0' && *from <= '9') from++;
        } else {
            *to++ = *from++;
        }
    }
    *to = 0;
    return room;
}

/* Whether the other end of a named pipe is open, or was. */
static int hasWriter(int fd) {
    char byte;
    struct pollfd file = {fd, POLLIN, 0};
    return pollNow(&file, 1) || raw(SYS_read, fd, (long) &byte, 1, 0, 0, 0) == -EAGAIN;
}

/* Opens a named pipe when somebody opens its other end: another thread, or another program in real time. */
static long openPipe(int folder, const char *path, int flags, int mode) {
    static int openings;
    int reads = (flags & O_ACCMODE) == O_RDONLY;
    long fd = raw(SYS_openat, folder, (long) path, flags | O_NONBLOCK, mode, 0, 0);
    struct pollfd file = {fd, POLLIN, 0};
    wake(&openings, INT_MAX, ~0u);
    while (reads ? fd >= 0 && !hasWriter(fd) : fd == -ENXIO) {
        block(&openings, &file, reads, reads ? FOREVER : now + BUSY_STEP);
        endIfCancelled();
        if (failsForSignal(FOREVER)) {
            if (reads) closeFile(fd);
            return -EINTR;
        }
        if (!reads) fd = raw(SYS_openat, folder, (long) path, flags | O_NONBLOCK, mode, 0, 0);
    }
    if (fd >= 0) raw(SYS_fcntl, fd, F_SETFL, flags & ~O_NONBLOCK, 0, 0, 0);
    return fd;
}

/*
 * All JVMs of a user lock files in this folder, by process id. If two meet at one file, a warning goes to stdout, which
 * fails the node. Without the folder, a JVM keeps its performance counters in memory.
 */
static int isSharedByJvms(const char *path) { return path && !strncmp(path, "/tmp/hsperfdata_", 16); }

static int openFile(int folder, const char *path, int flags, int mode) {
    if (isSimulated() && isSharedByJvms(path)) return result(-EACCES);
    struct stat file;
    char room[PROC_PATH];
    path = realPath(path, room);
    int mayWait = isSimulated() && !(flags & (O_NONBLOCK | O_PATH | O_DIRECTORY)) && (flags & O_ACCMODE) != O_RDWR;
    return result(mayWait && !raw(SYS_newfstatat, folder, (long) path, (long) &file, 0, 0, 0) && S_ISFIFO(file.st_mode)
            ? openPipe(folder, path, flags, mode)
            : retell(reportOpen(raw(SYS_openat, folder, (long) path, withoutSync(flags), mode, 0, 0), flags),
                     path, flags));
}

/* The mode is there only if a file may be created. To read it does no harm. */
static int modeOf(va_list list) {
    int mode = va_arg(list, int);
    va_end(list);
    return mode;
}

#define OPEN(name) int name(const char *path, int flags, ...) { \
    va_list list; \
    va_start(list, flags); \
    return openFile(AT_FDCWD, path, flags, modeOf(list)); \
}
#define OPEN_AT(name) int name(int folder, const char *path, int flags, ...) { \
    va_list list; \
    va_start(list, flags); \
    return openFile(folder, path, flags, modeOf(list)); \
}
OPEN(open)
OPEN_AT(openat)

static FILE *openStream(const char *path, const char *mode) {
    if (!isSimulated() || !isInProc(path) || strcspn(mode, "wa+") < strlen(mode)) return 0;
    int fd = open(path, O_RDONLY | (strchr(mode, 'e') ? O_CLOEXEC : 0));
    return fd < 0 ? 0 : fdopen(fd, mode);
}

FILE *fopen(const char *path, const char *mode) {
    FILE *file = openStream(path, mode);
    return file ? file : LIBC(fopen)(path, mode);
}

/* Functions that only need the kernel's path. */
#define BY_PATH(type, name, parameters, arguments) \
    type name parameters; \
    type name parameters { \
        char room[PROC_PATH]; \
        path = realPath(path, room); \
        return LIBC(name) arguments; \
    }
BY_PATH(int, stat, (const char *path, struct stat *to), (path, to))
BY_PATH(int, lstat, (const char *path, struct stat *to), (path, to))
BY_PATH(int, fstatat, (int folder, const char *path, struct stat *to, int flags), (folder, path, to, flags))
BY_PATH(int, __xstat, (int version, const char *path, struct stat *to), (version, path, to))
BY_PATH(int, __lxstat, (int version, const char *path, struct stat *to), (version, path, to))
BY_PATH(int, statx, (int folder, const char *path, int flags, unsigned mask, struct statx *to),
        (folder, path, flags, mask, to))
BY_PATH(int, access, (const char *path, int mode), (path, mode))
BY_PATH(int, faccessat, (int folder, const char *path, int mode, int flags), (folder, path, mode, flags))
BY_PATH(ssize_t, readlink, (const char *path, char *to, size_t size), (path, to, size))
BY_PATH(ssize_t, readlinkat, (int folder, const char *path, char *to, size_t size), (folder, path, to, size))
BY_PATH(char *, realpath, (const char *path, char *to), (path, to))
BY_PATH(DIR *, opendir, (const char *path), (path))

/* What older programs call, and those that the compiler lets check sizes. */
#define ALSO(other, name) __asm__(".globl " #other "\n.set " #other ", " #name);
ALSO(open64, open) ALSO(__open_2, open) ALSO(__open64_2, open)
ALSO(openat64, openat) ALSO(__openat_2, openat) ALSO(__openat64_2, openat)
ALSO(fopen64, fopen)
ALSO(stat64, stat) ALSO(lstat64, lstat) ALSO(fstatat64, fstatat)
ALSO(__xstat64, __xstat) ALSO(__lxstat64, __lxstat)
ALSO(__readlink_chk, readlink) ALSO(__realpath_chk, realpath)
