/*
 * A preloaded library that lets User Mode Linux (UML) run on processors with registers that it does not know.
 * UML passes its processes' registers to the host kernel (PTRACE_SETREGSET) in a buffer that holds only the
 * known ones. A kernel that expects a larger buffer, as with AMX, refuses that with EFAULT. This library
 * copies the buffer to the start of a full-size one. The remaining registers stay in their initial state.
 */
#define _GNU_SOURCE
#include <cpuid.h>
#include <dlfcn.h>
#include <string.h>
#include <sys/types.h>
#include <sys/uio.h>

#define SET_REGISTERS 0x4205 /* PTRACE_SETREGSET */
#define EXTENDED 0x202       /* NT_X86_XSTATE */
#define LARGEST 65536

static long (*kernel_ptrace)(int, pid_t, unsigned long, void *);
static unsigned int full_size;
/* Static, because User Mode Linux has a small stack. It calls from one thread at a time. */
static unsigned char area[LARGEST] __attribute__((aligned(64)));

__attribute__((constructor)) static void learn(void)
{
    unsigned int eax, ecx, edx;

    kernel_ptrace = dlsym(RTLD_NEXT, "ptrace");
    __cpuid_count(0xd, 0, eax, full_size, ecx, edx);
}

long ptrace(int request, pid_t pid, unsigned long kind, void *data)
{
    struct iovec *given = data;
    struct iovec full = {area, full_size};

    if (request != SET_REGISTERS || kind != EXTENDED || given->iov_len >= full_size || full_size > LARGEST)
        return kernel_ptrace(request, pid, kind, data);
    memset(area, 0, full_size);
    memcpy(area, given->iov_base, given->iov_len);
    return kernel_ptrace(request, pid, kind, &full);
}
