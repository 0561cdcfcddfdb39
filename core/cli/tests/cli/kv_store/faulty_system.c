// A library for LD_PRELOAD, whose fdatasync depends on the files next to the path in FAULT_CONTROL. It fails while
// PATH.fail exists. It waits while PATH.hold exists, and then creates PATH.held. Its accept4 fails while
// PATH.full exists, and then creates PATH.refused.
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int opens(const char *ending, int flags) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s.%s", getenv("FAULT_CONTROL"), ending);
  int file = open(path, flags, 0600);
  return file >= 0 && close(file) == 0;
}

int fdatasync(int file) {
  while (opens("hold", O_RDONLY)) {
    opens("held", O_CREAT | O_WRONLY);
    usleep(10000);
  }
  if (opens("fail", O_RDONLY)) {
    errno = EIO;
    return -1;
  }
  return syscall(SYS_fdatasync, file);
}

int accept4(int listener, void *address, void *length, int flags) {
  if (opens("full", O_RDONLY)) {
    opens("refused", O_CREAT | O_WRONLY);
    errno = EMFILE;
    return -1;
  }
  return syscall(SYS_accept4, listener, address, length, flags);
}
