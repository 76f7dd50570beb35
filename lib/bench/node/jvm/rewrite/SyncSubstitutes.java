package bench.node.jvm.rewrite;

import module java.base;

/**
 * Substitutes for the JDK's ways to sync a file, which report the sync instead of waiting for the real disk.
 *
 * <p>The randomized runs of one test make some 100,000 writes, and really syncing each of them would take minutes. No
 * node can tell the difference, because what a simulated power failure loses depends only on the {@link SyncTracker}. A
 * call that would fail, such as a sync of a closed file, still fails.
 */
public final class SyncSubstitutes {

    /** These are not files on the node's disk, so the JDK handles a sync of them. */
    private static final Set<FileDescriptor> STANDARD_STREAMS =
            Set.of(FileDescriptor.in, FileDescriptor.out, FileDescriptor.err);

    private SyncSubstitutes() {}

    @Replaces(FileChannel.class)
    public static void force(FileChannel channel, boolean withMetadata) throws IOException {
        boolean isJdkChannel = channel.getClass().getModule() == FileChannel.class.getModule();
        if (isJdkChannel) {
            channel.size(); // fails as force does, if the channel is closed or the thread is interrupted
            SyncTracker.sync(channel, "FileChannel.force");
        } else {
            channel.force(withMetadata); // a library's own channel may first have to write its buffer
        }
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer) {
        SyncTracker.sync(Objects.requireNonNull(buffer), "MappedByteBuffer.force");
        return buffer;
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer, int index, int length) {
        boolean isInBounds = index >= 0 && length >= 0 && length <= buffer.capacity() - index;
        if (!isInBounds) {
            return buffer.force(index, length); // lets the JDK reject the range
        }
        return force(buffer);
    }

    @Replaces(MemorySegment.class)
    public static void force(MemorySegment segment) {
        segment.asSlice(0, 0).force(); // An empty slice has nothing to write, but still gets the JDK's checks.
        SyncTracker.sync(segment, "MemorySegment.force");
    }

    @Replaces(FileDescriptor.class)
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        if (!descriptor.valid() || STANDARD_STREAMS.contains(descriptor)) {
            descriptor.sync(); // fails if the descriptor is closed
        } else {
            SyncTracker.sync(descriptor, "FileDescriptor.sync");
        }
    }

    // Rewritten code calls the following methods before it opens a file. They remove the request to sync each write,
    // and report it instead.

    /** Returns the mode for a {@code RandomAccessFile}, with "rws" and "rwd" changed to "rw". */
    public static String withoutSync(Object file, String mode) {
        boolean syncsEachWrite = "rws".equals(mode) || "rwd".equals(mode);
        if (!syncsEachWrite) {
            return mode;
        }
        SyncTracker.beforeOpenWithSync(file);
        return "rw";
    }

    /** Returns a copy of the options without SYNC and DSYNC. */
    public static OpenOption[] withoutSync(Object file, OpenOption[] options) {
        OpenOption[] replaced = new OpenOption[options.length];
        Arrays.setAll(replaced, index -> withoutSync(file, options[index]));
        return replaced;
    }

    /** Returns a copy of the options without SYNC and DSYNC. */
    public static Set<OpenOption> withoutSync(Object file, Set<OpenOption> options) {
        return options.stream().map(option -> withoutSync(file, option)).collect(Collectors.toSet());
    }

    /**
     * Replaces SYNC or DSYNC by SPARSE, which is only a hint. Simply dropping the option could leave none, and a call
     * without any option truncates its file.
     */
    private static OpenOption withoutSync(Object file, OpenOption option) {
        boolean syncsEachWrite = option == StandardOpenOption.SYNC || option == StandardOpenOption.DSYNC;
        boolean isRealFile = file instanceof Path path && path.getFileSystem() == FileSystems.getDefault();
        if (!syncsEachWrite || !isRealFile) {
            return option;
        }
        SyncTracker.beforeOpenWithSync(file);
        return StandardOpenOption.SPARSE;
    }
}
