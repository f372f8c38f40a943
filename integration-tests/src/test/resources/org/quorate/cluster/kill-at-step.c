/*
 * A preloaded library that kills its process before a step. /run/kill-at-step holds the number of steps that are
 * left, or 0 for no kill. Every sync is a step, on any thread, and so is every call to a daemon's socket.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static atomic_uchar *left;

__attribute__((constructor)) static void begin(void)
{
    int file = open("/run/kill-at-step", O_RDWR | O_CLOEXEC);
    if (file >= 0) {
        void *mapped = mmap(NULL, 1, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
        close(file);
        if (mapped != MAP_FAILED)
            left = mapped;
    }
}

static void step(void)
{
    unsigned char before = left ? atomic_load(left) : 0;
    while (before > 0 && !atomic_compare_exchange_weak(left, &before, before - 1))
        continue;
    if (before == 1)
        kill(getpid(), SIGKILL);
}

int fsync(int file)
{
    step();
    return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file)
{
    step();
    return (int)syscall(SYS_fdatasync, file);
}

int connect(int file, __CONST_SOCKADDR_ARG address, socklen_t length)
{
    if (address.__sockaddr__->sa_family == AF_UNIX)
        step();
    return (int)syscall(SYS_connect, file, address.__sockaddr__, length);
}
