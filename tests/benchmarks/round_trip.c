/*
 * The limit for Turn.java: two processes pass 32 bytes back and forth through pipes, as often as the argument says.
 * They share a processor, as the simulator and its nodes do.
 */
#define _GNU_SOURCE
#include <sched.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

int main(int count, char **arguments) {
    cpu_set_t processor;
    CPU_ZERO(&processor);
    CPU_SET(sched_getcpu(), &processor);
    int there[2], back[2];
    if (count < 2 || sched_setaffinity(0, sizeof processor, &processor) || pipe(there) || pipe(back)) return 1;
    char message[32] = "";
    if (fork() == 0) {
        close(there[1]);
        while (read(there[0], message, sizeof message) > 0 && write(back[1], message, sizeof message) > 0);
        return 0;
    }
    close(back[1]);
    for (int left = atoi(arguments[1]); left > 0; left--)
        if (write(there[1], message, sizeof message) <= 0 || read(back[0], message, sizeof message) <= 0) return 1;
    close(there[1]);
    return wait(0) < 0; /* which adds the child's CPU time to ours */
}
