/*
 * Skips syncs. A search makes some 100,000 writes, and a node that syncs each of them would wait for minutes. No node
 * can tell the difference: what a power failure loses depends on sync_reports.c. A call that would fail still does.
 */

/* For fsync, fdatasync and syncfs. */
static long syncFile(long number, int fd) {
    long refusal = raw(SYS_sync_file_range, fd, 0, 0, 0, 0, 0); /* without flags, it only checks the file */
    return refusal ? raw(number, fd, 0, 0, 0, 0, 0) : 0;
}

static long syncMapping(long address, long length, int flags) {
    return raw(SYS_msync, address, length, flags & MS_ASYNC ? flags : flags & ~MS_SYNC, 0, 0, 0);
}

/* Takes the flags of open. O_SYNC includes the bit of O_DSYNC. */
static int withoutSync(int flags) { return isSimulated() ? flags & ~O_SYNC : flags; }
