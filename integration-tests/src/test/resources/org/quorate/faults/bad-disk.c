/*
 * A preloaded library that makes the file system of the daemon's data folder a bad disk. Each sync takes
 * SYNC_MS longer. While the folder is covered by a read-only mount, files that are open already cannot be
 * written either, as when the kernel remounts a disk after an error.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#define FOLDER "/run/disk/quorate/data"

static dev_t disk;

__attribute__((constructor)) static void begin(void)
{
    struct stat folder;
    if (stat(FOLDER, &folder) == 0)
        disk = folder.st_dev;
}

static int is_on_disk(int file)
{
    struct stat about;
    return fstat(file, &about) == 0 && about.st_dev == disk;
}

static int is_refused(int file)
{
    struct statvfs about;
    if (!is_on_disk(file) || statvfs(FOLDER, &about) != 0 || !(about.f_flag & ST_RDONLY))
        return 0;
    errno = EROFS;
    return 1;
}

ssize_t write(int file, const void *bytes, size_t count)
{
    return is_refused(file) ? -1 : syscall(SYS_write, file, bytes, count);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t at)
{
    return is_refused(file) ? -1 : syscall(SYS_pwrite64, file, bytes, count, at);
}

int fsync(int file)
{
    if (is_on_disk(file))
        usleep(SYNC_MS * 1000);
    return is_refused(file) ? -1 : (int)syscall(SYS_fsync, file);
}

int fdatasync(int file)
{
    return fsync(file);
}
