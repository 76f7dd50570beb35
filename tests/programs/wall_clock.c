/* Waits 100 ms, and gives out the wall-clock time in units of 100 ms as an id. Logs its clocks for ClockBackTest. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static long long millis(clockid_t clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static const char *field(const char *line, const char *name) { return strstr(line, name) + strlen(name); }

int main(void) {
    long long start = millis(CLOCK_MONOTONIC);
    fprintf(stderr, "start %lld\n", millis(CLOCK_REALTIME));
    for (char line[1000], client[20]; fgets(line, sizeof line, stdin); fflush(stdout)) {
        sscanf(field(line, "\"src\":\""), "%19[^\"]", client);
        printf("{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"in_reply_to\":%d,", client,
               atoi(field(line, "\"msg_id\":")));
        if (!strstr(line, "generate")) {
            puts("\"type\":\"init_ok\"}}");
            continue;
        }
        long long until = millis(CLOCK_REALTIME) + 100; /* a deadline by the wall clock, wherever that stands */
        clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &(struct timespec) {until / 1000, until % 1000 * 1000000}, 0);
        printf("\"type\":\"generate_ok\",\"id\":%lld}}\n", millis(CLOCK_REALTIME) / 100);
        fprintf(stderr, "now %lld %lld\n", millis(CLOCK_REALTIME), millis(CLOCK_MONOTONIC) - start);
    }
}
