package bench.node.preload;

import module java.base;

/**
 * The socket on which programs in virtual time report, one for all simulations of this JVM. The other side is {@code
 * virtual_time.c}. Each program greets with the number of its node.
 */
final class ShimSocket {

    private static final int GREETING_BYTES = 16;
    /** Sent instead of a start time: see {@code virtual_time/conversation.c}. */
    private static final long NOT_THE_NODE = Long.MIN_VALUE;
    private static final Set<PosixFilePermission> ONLY_OURS = PosixFilePermissions.fromString("rwx------");
    private static final ShimSocket INSTANCE = new ShimSocket();

    private final Path path;
    private final ServerSocketChannel server;
    private final Map<Long, Consumer<Connection>> nodes = new ConcurrentHashMap<>();
    private final AtomicLong lastNode = new AtomicLong();

    /**
     * A program that has connected.
     *
     * @param isReader whether this is not the program itself, but one that it has started, and that reads its stdin
     */
    record Connection(SocketChannel channel, long pid, boolean isReader) {

        /** Tells it at which moment of its clock it begins. It waits for that, and then runs until it asks. */
        void begin(long nanos, long wallLagNanos) {
            try {
                channel.write(ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.nativeOrder())
                        .putLong(nanos).putLong(wallLagNanos).flip());
            } catch (IOException e) {
                // It has ended, as the next read will show.
            }
        }

        /** Tells it that it is not the node. It then runs in real time. */
        void dismiss() {
            begin(NOT_THE_NODE, 0);
            close();
        }

        void close() {
            try {
                channel.close();
            } catch (IOException e) {
                // It is closed already.
            }
        }
    }

    static ShimSocket instance() {
        return INSTANCE;
    }

    private ShimSocket() {
        try {
            // The name always has the same length: it is in the programs' memory, and addresses follow it.
            Path folder = Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID().toString());
            path = Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(ONLY_OURS)).resolve("time");
            server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Thread.ofPlatform().daemon().name("time server").start(this::accept);
    }

    Path path() {
        return path;
    }

    /** Returns the number with which a node's program greets. */
    long register(Consumer<Connection> node) {
        long number = lastNode.incrementAndGet();
        nodes.put(number, node);
        return number;
    }

    void forget(long number) {
        nodes.remove(number);
    }

    /** The JVM would wait 0.3 s at its end for a thread that still accepts. */
    private void close() {
        try {
            server.close();
        } catch (IOException e) {
            // Then it waits.
        }
        path.toFile().delete();
        path.getParent().toFile().delete();
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                greet(server.accept());
            } catch (IOException e) {
                // This program was killed while it connected. Others go on.
            }
        }
    }

    private void greet(SocketChannel channel) throws IOException {
        ByteBuffer greeting = ByteBuffer.allocate(GREETING_BYTES).order(ByteOrder.nativeOrder());
        while (greeting.hasRemaining() && channel.read(greeting) >= 0) {
            // the next part
        }
        Consumer<Connection> node = greeting.hasRemaining() ? null : nodes.get(greeting.getLong(0));
        if (node == null) { // it has been killed
            channel.close();
        } else {
            node.accept(new Connection(channel, greeting.getInt(8), greeting.getInt(12) != 0));
        }
    }
}
