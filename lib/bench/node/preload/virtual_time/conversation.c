/* What we tell the simulator, and what it answers. The other side is ExternalSimNode.java. */

/* Sent once, before anything else. */
typedef struct {
    int64_t node;     /* VIRTUAL_TIME_NODE, by which the simulator knows its processes */
    int32_t pid;
    int32_t isReader; /* not the program itself, but one that it has started and that now reads its stdin */
} Greeting;

/* The answer to a greeting is the time at which the program starts, or this if its stdin is not the node's. */
#define NOT_THE_NODE INT64_MIN

/* Why a program does not live in our time alone. PreloadProcess.java says it in words. */
enum { IS_CONNECTED = 1 /* over TCP, with another program */, HAS_OTHER_THREADS, IS_ERLANG };

/* Sent when all threads wait, or to have data moved through the pipes: see pipes.c. */
typedef struct {
    int64_t until;    /* nanoseconds since the simulation began */
    int32_t unread;   /* bytes on stdin */
    int8_t children;  /* 1 if this program has started others, and 2 if they all run. They live in real time */
    int8_t hasSpoken; /* 1 if it has written to stdout, 2 if perhaps so, by another name */
    int8_t hasLogged; /* and on stderr */
    int8_t misfit;    /* one of those below, or 0 */
    int32_t capacity; /* of the pipe on stdin, in bytes */
    int16_t isTransfer; /* 1 if the turn goes on, and the simulator only empties stdout and stderr and refills stdin */
    int16_t hasThreads; /* 1 if more than one thread has read or written messages */
} Question;

typedef struct {
    int64_t now;
    uint64_t seed; /* if this is another one than before, random numbers begin anew */
    int64_t heldInput;
    int64_t wallLag;
} Answer;

static void say(const void *message, size_t size) {
    raw(SYS_sendto, simulator, (long) message, size, MSG_NOSIGNAL, 0, 0);
}

/* Gives a file a number that is unlikely to be in anybody's way. */
static int moveAway(int fd) {
    struct rlimit limit;
    int high = fd < 0 || getrlimit(RLIMIT_NOFILE, &limit) || limit.rlim_cur < 1000 ? -1
            : raw(SYS_fcntl, fd, F_DUPFD_CLOEXEC, 900, 0, 0, 0);
    if (high < 0) return fd;
    raw(SYS_close, fd, 0, 0, 0, 0, 0);
    return high;
}

/* Reads what the simulator sends next. */
static void hear(int socket, void *message, size_t size) {
    for (size_t read = 0; read < size; ) {
        long n = raw(SYS_read, socket, (long) message + read, size - read, 0, 0, 0);
        if (n > 0) read += n;
        else if (n != -EINTR) raw(SYS_exit_group, 0, 0, 0, 0, 0, 0); /* the simulator has ended */
    }
}

/* Connects to the simulator, and sets the clock. Returns a socket, or a negative number to stay in real time. */
static int greet(int isReader) {
    const char *path = getenv("VIRTUAL_TIME_SOCKET"), *node = getenv("VIRTUAL_TIME_NODE");
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (!path || !node || strlen(path) >= sizeof address.sun_path) return -1;
    strcpy(address.sun_path, path);
    int socket = raw(SYS_socket, AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, 0, 0, 0);
    if (socket < 0 || raw(SYS_connect, socket, (long) &address, sizeof address, 0, 0, 0) < 0) return -1;
    socket = moveAway(socket);
    Greeting greeting = {numberIn(node), pid, isReader};
    raw(SYS_sendto, socket, (long) &greeting, sizeof greeting, MSG_NOSIGNAL, 0, 0);
    if (!isReader) {
        int64_t start;
        hear(socket, &start, sizeof start);
        if (start == NOT_THE_NODE) {
            raw(SYS_close, socket, 0, 0, 0, 0, 0);
            return -1;
        }
        hear(socket, &wallLag, sizeof wallLag);
        bornAt = lastAnswer = now = start;
    }
    return socket;
}

/* How many bytes are in a pipe, at whichever end of it. */
static int bytesIn(int pipe) {
    int bytes = 0;
    raw(SYS_ioctl, pipe, FIONREAD, (long) &bytes, 0, 0, 0);
    return bytes;
}

static int children(void) {
    siginfo_t info = {.si_pid = 0};
    return raw(SYS_waitid, P_ALL, 0, (long) &info, WEXITED | WNOHANG | WNOWAIT, 0, 0) ? 0 : info.si_pid ? 1 : 2;
}

/*
 * Whether somebody has started threads without us, and so in real time: libc for its own purposes, or a program that
 * asks the kernel. A folder has as many links as it has folders, and two more.
 */
static int hasOtherThreads(void) {
    struct stat folder;
    int known = 2 + (me->finished || first.finished);
    for (Thread *thread = &first; thread; thread = thread->next) known += !thread->finished;
    return !raw(SYS_fstat, threadFolder, (long) &folder, 0, 0, 0, 0) && (int) folder.st_nlink > known;
}

/* The simulator empties stdout and stderr before each answer. */
static Answer exchange(Question question) {
    Answer answer;
    question.unread = bytesIn(STDIN_FILENO);
    question.capacity = inputCapacity;
    say(&question, sizeof question);
    hear(simulator, &answer, sizeof answer);
    heldInput = answer.heldInput;
    wallLag = answer.wallLag;
    outputInPipes = 0;
    return answer;
}

static int hasThreads;

/* Is called by a thread that reads or writes messages. The threads of a runtime, such as a collector, never do. */
static void noteMessageThread(void) {
    static int firstThread;
    if (!firstThread) firstThread = me->number;
    hasThreads |= firstThread != me->number;
}

static void ask(int64_t until) {
    if (!misfit && hasOtherThreads()) misfit = HAS_OTHER_THREADS;
    /* There are more ways to write than we stand in front of. */
    int hasSpoken = hasPrinted ? 1 : mayHavePrinted || bytesIn(STDOUT_FILENO) ? 2 : 0;
    Question question = {.until = until, .children = children(), .hasSpoken = hasSpoken, .hasLogged = mayHaveLogged,
                         .misfit = misfit, .hasThreads = hasThreads};
    hasPrinted = mayHavePrinted = mayHaveLogged = outputInTurn = 0;
    Answer answer = exchange(question);
    if (answer.now > now) now = answer.now;
    lastAnswer = now;
    steps++;
    if (answer.seed != seed) randomState = seed = answer.seed;
}
