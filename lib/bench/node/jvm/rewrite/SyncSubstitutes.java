package bench.node.jvm.rewrite;

import module java.base;

/**
 * Skips the syncs of rewritten code. A search makes some 100,000 writes, and a node that syncs each of them would wait
 * for minutes. No node can tell the difference: what a power failure loses depends on the {@link SyncReports}. A call
 * that would fail still does, such as that on a closed file.
 */
public final class SyncSubstitutes {

    private static final Set<FileDescriptor> STANDARD_STREAMS =
            Set.of(FileDescriptor.in, FileDescriptor.out, FileDescriptor.err);

    private SyncSubstitutes() {}

    @Replaces(FileChannel.class)
    public static void force(FileChannel channel, boolean withMetadata) throws IOException {
        if (channel.getClass().getModule() == FileChannel.class.getModule()) {
            channel.size(); // fails as force does, if the channel is closed or the thread is interrupted
            SyncReports.sync(channel, "FileChannel.force");
        } else {
            channel.force(withMetadata); // a library's own channel may first have to write its buffer
        }
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer) {
        SyncReports.sync(Objects.requireNonNull(buffer), "MappedByteBuffer.force");
        return buffer;
    }

    @Replaces(MappedByteBuffer.class)
    public static MappedByteBuffer force(MappedByteBuffer buffer, int index, int length) {
        boolean isInBounds = index >= 0 && length >= 0 && length <= buffer.capacity() - index;
        return isInBounds ? force(buffer) : buffer.force(index, length);
    }

    @Replaces(MemorySegment.class)
    public static void force(MemorySegment segment) {
        segment.asSlice(0, 0).force(); // makes the JDK's checks, and has no byte to write
        SyncReports.sync(segment, "MemorySegment.force");
    }

    @Replaces(FileDescriptor.class)
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        if (!descriptor.valid() || STANDARD_STREAMS.contains(descriptor)) {
            descriptor.sync();
        } else {
            SyncReports.sync(descriptor, "FileDescriptor.sync");
        }
    }

    /** Takes the mode of a {@code RandomAccessFile}. */
    public static String withoutSync(Object file, String mode) {
        if (!"rws".equals(mode) && !"rwd".equals(mode)) {
            return mode;
        }
        SyncReports.opensWithSync(file);
        return "rw";
    }

    public static OpenOption[] withoutSync(Object file, OpenOption[] options) {
        OpenOption[] others = new OpenOption[options.length];
        Arrays.setAll(others, index -> withoutSync(file, options[index]));
        return others;
    }

    public static Set<OpenOption> withoutSync(Object file, Set<OpenOption> options) {
        return options.stream().map(option -> withoutSync(file, option)).collect(Collectors.toSet());
    }

    /** A mere hint takes the option's place, because a call without any option would truncate its file. */
    private static OpenOption withoutSync(Object file, OpenOption option) {
        boolean syncs = option == StandardOpenOption.SYNC || option == StandardOpenOption.DSYNC;
        boolean isOfSystem = file instanceof Path path && path.getFileSystem() == FileSystems.getDefault();
        if (!syncs || !isOfSystem) {
            return option;
        }
        SyncReports.opensWithSync(file);
        return StandardOpenOption.SPARSE;
    }
}
