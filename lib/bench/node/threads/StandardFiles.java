package bench.node.threads;

import module java.base;

/** Turns {@code new FileOutputStream(FileDescriptor.out)} into the node's own stream, and likewise in and err. */
public final class StandardFiles implements CodeTransform {
    private static final ClassDesc DESCRIPTOR = ThreadRedirector.describe(FileDescriptor.class);

    /** The last instruction, if it loads a descriptor. The next one decides what becomes of it. */
    private Optional<FieldInstruction> heldBack = Optional.empty();

    StandardFiles() {}

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (heldBack.orElse(null) instanceof FieldInstruction load) {
            heldBack = Optional.empty();
            String name = load.name().stringValue();
            ClassDesc stream =
                    ThreadRedirector.describe(name.equals("in") ? FileInputStream.class : FileOutputStream.class);
            if (element instanceof InvokeInstruction constructor && constructor.owner().matches(stream)) {
                code.pop2() // the new object and its duplicate
                        .invokestatic(ThreadRedirector.describe(StandardFiles.class), name, MethodTypeDesc.of(stream));
                return;
            }
            code.with(load);
        }
        if (element instanceof FieldInstruction load && load.owner().matches(DESCRIPTOR)) {
            heldBack = Optional.of(load);
        } else {
            code.with(element);
        }
    }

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
            super(new FileDescriptor());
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
            throw ThreadedNode.current().scheduler.refuse("uses the channel of its input");
        }
    }

    private static final class Output extends FileOutputStream {
        private final OutputStream target;

        private Output(OutputStream target) {
            super(new FileDescriptor());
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
            throw ThreadedNode.current().scheduler.refuse("uses the channel of its output");
        }
    }
}
