/* A node for the workload echo, which blocks while it reads and sleeps. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *after(const char *line, const char *field) { return strstr(line, field) + strlen(field); }

int main(void) {
  char line[1000];
  while (fgets(line, sizeof line, stdin)) {
    const char *src = after(line, "\"src\":\""), *dest = after(line, "\"dest\":\"");
    printf("{\"src\":\"%.*s\",\"dest\":\"%.*s\",\"body\":{\"in_reply_to\":%d,", (int)strcspn(dest, "\""), dest,
           (int)strcspn(src, "\""), src, atoi(after(line, "\"msg_id\":")));
    if (strstr(line, "\"init\"")) printf("\"type\":\"init_ok\"}}\n");
    else {
      const char *echo = after(line, "\"echo\":\"");
      usleep(3000);
      printf("\"type\":\"echo_ok\",\"echo\":\"%.*s\"}}\n", (int)strcspn(echo, "\""), echo);
    }
    fflush(stdout);
  }
}
