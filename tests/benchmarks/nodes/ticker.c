/*
 * An echo node for Turn.java that does little else than take turns: it wakes up every 10 ms.
 *
 *     ticker timer        only wakes up, which is one turn
 *     ticker message      also sends itself a message, which it reads in a second turn
 */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TICK_MILLIS = 10 };

static void handle(const char *line) {
    const char *id = strstr(line, "\"msg_id\":"), *echo = strstr(line, "\"echo\":");
    if (!id) return;
    char client[16], payload[100] = "null";
    sscanf(strstr(line, "\"src\":"), "\"src\":\"%15[^\"]", client);
    if (echo) sscanf(echo, "\"echo\":%99[^,}]", payload);
    printf("{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d,\"echo\":%s}}\n",
           client, echo ? "echo" : "init", atoi(id + strlen("\"msg_id\":")), payload);
}

int main(int count, char **arguments) {
    int sends = count > 1 && !strcmp(arguments[1], "message");
    char input[1 << 16]; /* more than the simulator writes in a turn, so no line is read in part */
    setlinebuf(stdout);
    for (int timeout = -1; ; timeout = TICK_MILLIS) {
        if (poll(&(struct pollfd) {STDIN_FILENO, POLLIN, 0}, 1, timeout)) {
            ssize_t size = read(STDIN_FILENO, input, sizeof input - 1);
            if (size <= 0) return 0;
            input[size] = 0;
            for (char *line = strtok(input, "\n"); line; line = strtok(0, "\n")) handle(line);
        } else if (sends) {
            puts("{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{\"type\":\"tick\"}}");
        }
    }
}
