// Looks for itself in /proc, by its number; reads the clock while its library is loaded; and opens a named pipe.
//     cc -shared -fPIC -DLIBRARY -o libearly.so itself.c; cc -o itself itself.c -L. -learly -Wl,-rpath,. -lpthread
#ifdef LIBRARY
#include <time.h>
struct timespec loadedAt;
__attribute__((constructor)) static void load(void) { clock_gettime(CLOCK_REALTIME, &loadedAt); }
#else
#define _GNU_SOURCE
#include "checks.h"
#include <fcntl.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>

extern struct timespec loadedAt;

static const char *own(const char *file) {
    static char path[99];
    snprintf(path, sizeof path, "/proc/%d/%s", getpid(), file);
    return path;
}

static void lookAtProc(void) {
    char line[999] = "", program[99] = "";
    int pid = 0, parent = 0;
    long long ticks = 0;
    FILE *file = fopen(own("stat"), "r");
    CHECK("a folder in /proc", file && fgets(line, sizeof line, file));
    if (file) fclose(file);
    sscanf(line, "%d %*s %*s %d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %*d %lld",
           &pid, &parent, &ticks);
    CHECK("its number there", pid == getpid());
    CHECK("its parent's", parent == getppid() && parent > 1);
    CHECK("when it began", ticks == 200 || !getenv("VIRTUAL_TIME_PID")); // 1 s of uptime, and a start at 1 s
    struct stat status;
    CHECK("stat", !stat(own("status"), &status) && !access(own(""), F_OK));
    CHECK("readlink", readlink(own("exe"), program, sizeof program) > 0 && strstr(program, "itself"));
    int memory = open(own("statm"), O_RDONLY);
    CHECK("open", memory >= 0 && read(memory, line, 9) > 0);
    CHECK("the number of its first thread", gettid() == getpid());
    CHECK("its priority", getpriority(PRIO_PROCESS, getpid()) == getpriority(PRIO_PROCESS, 0)
            && getpgid(getpid()) == getpgid(0));
}

static void *writeLater(void *pipe) {
    sleep(1);
    int end = open(pipe, O_WRONLY);
    CHECK("the end that is written", end >= 0 && write(end, "hello", 5) == 5);
    close(end);
    return pipe;
}

// Opening one end waits until somebody opens the other.
static void openPipe(void) {
    char folder[] = "/tmp/pipeXXXXXX", pipe[99], word[9] = "";
    pthread_t thread;
    CHECK("a folder", mkdtemp(folder));
    snprintf(pipe, sizeof pipe, "%s/pipe", folder);
    CHECK("a named pipe", !mkfifo(pipe, 0600));
    pthread_create(&thread, 0, writeLater, pipe);
    int end = open(pipe, O_RDONLY);
    CHECK("the end that is read", end >= 0 && read(end, word, 5) == 5 && !strcmp(word, "hello"));
    pthread_join(thread, 0);
    unlink(pipe);
    rmdir(folder);
}

int main(void) {
    CHECK("the time when a library is loaded", time(0) - loadedAt.tv_sec < 2);
    lookAtProc();
    openPipe();
    answerAll(0);
}
#endif
