/*
 * A preloaded library that kills one process at a step. KILL_AT_STEP holds its pid and the number of the step.
 * A step comes before each program that it starts, and after each request that is no GET.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static void step(void)
{
    static atomic_int taken;
    const char *order = getenv("KILL_AT_STEP");
    int pid, last;
    if (order && sscanf(order, "%d %d", &pid, &last) == 2 && pid == getpid() && ++taken == last)
        kill(pid, SIGKILL);
}

ssize_t write(int file, const void *bytes, size_t length)
{
    ssize_t written = syscall(SYS_write, file, bytes, length);
    if (written > 12 && memcmp(bytes, "GET ", 4) != 0 && memmem(bytes, 12, " /v1/", 5))
        step();
    return written;
}

int posix_spawn(pid_t *pid, const char *path, const posix_spawn_file_actions_t *actions,
                const posix_spawnattr_t *attributes, char *const words[], char *const variables[])
{
    __typeof__(posix_spawn) *real = dlsym(RTLD_NEXT, "posix_spawn");
    step();
    return real(pid, path, actions, attributes, words, variables);
}
