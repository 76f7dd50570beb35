package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.ThreadedNode;

/**
 * Gives a program its node's standard streams where it opens them by file descriptor. Rewritten code calls
 * {@link #out()} in place of {@code new FileOutputStream(FileDescriptor.out)}, and likewise for stdin and stderr.
 *
 * <p>The program expects a {@link FileInputStream} or a {@link FileOutputStream}, so the results are subclasses of
 * those. They have no open file behind them, and forward their calls to the node's streams. A {@link FileChannel}
 * cannot be forwarded like that, so a program that asks for one has to run as a process.
 */
public final class StandardFiles {

    private StandardFiles() {}

    public static FileInputStream in() {
        return new Input(ThreadedNode.current().streams.stdin);
    }

    public static FileOutputStream out() {
        return new Output(ThreadedNode.current().streams.stdout);
    }

    public static FileOutputStream err() {
        return new Output(ThreadedNode.current().streams.stderr);
    }

    private static final class Input extends FileInputStream {
        private final InputStream source;

        private Input(InputStream source) {
            super(new FileDescriptor()); // an invalid descriptor, which is never used
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            return source.read();
        }

        @Override
        public int read(byte[] bytes) throws IOException {
            return source.read(bytes);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return source.read(bytes, offset, length);
        }

        @Override
        public byte[] readNBytes(int length) throws IOException {
            return source.readNBytes(length);
        }

        @Override
        public long skip(long length) throws IOException {
            return source.skip(length);
        }

        @Override
        public int available() throws IOException {
            return source.available();
        }

        @Override
        public void close() throws IOException {
            source.close();
        }

        @Override
        public FileChannel getChannel() {
            throw ThreadedNode.current().scheduler.abortAsUnsupported("uses the channel of its input");
        }
    }

    private static final class Output extends FileOutputStream {
        private final OutputStream target;

        private Output(OutputStream target) {
            super(new FileDescriptor()); // an invalid descriptor, which is never used
            this.target = target;
        }

        @Override
        public void write(int value) throws IOException {
            target.write(value);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            target.write(bytes);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            target.close();
        }

        @Override
        public FileChannel getChannel() {
            throw ThreadedNode.current().scheduler.abortAsUnsupported("uses the channel of its output");
        }
    }
}
