package bench.node.preload;

import module java.base;
import bench.base.os.Platform;
import bench.program.NotSimulatableException;

/**
 * The socket on which programs in virtual time report, one for all simulations of this JVM. The other side is {@code
 * virtual_time.c}. Each program greets with the number of its node.
 */
final class ShimSocket {

    /** For a temporary folder that cannot hold the socket, whose whole path may have only about 100 bytes. */
    private static final String SHORT_FOLDER = "/tmp";

    private static ShimSocket instance;

    private final Path path;
    private final ServerSocketChannel server;
    private final Map<Long, Consumer<ShimConnection>> nodes = new ConcurrentHashMap<>();
    private final AtomicLong lastNode = new AtomicLong();

    private ShimSocket(String parent) throws IOException {
        // The name always has the same length: it is in the programs' memory, and addresses follow it.
        path = Path.of(parent, UUID.randomUUID().toString(), "time");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            Platform.createPrivateFolder(path.getParent());
            server.bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            close();
            throw e;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Thread.ofPlatform().daemon().name("time server").start(this::accept);
    }

    /**
     * Returns the socket of this JVM, which the first call opens.
     *
     * @throws NotSimulatableException if no folder can hold it
     */
    static synchronized ShimSocket open() {
        if (instance == null) {
            instance = openIn(System.getProperty("java.io.tmpdir"));
        }
        return instance;
    }

    private static ShimSocket openIn(String temporaryFolder) {
        try {
            return new ShimSocket(temporaryFolder);
        } catch (IOException e) {
            try {
                return new ShimSocket(SHORT_FOLDER);
            } catch (IOException _) {
                throw new NotSimulatableException(
                        "cannot run in virtual time, because no socket can be opened in "
                                + temporaryFolder
                                + " ("
                                + e.getMessage()
                                + "): set java.io.tmpdir to another folder");
            }
        }
    }

    Path path() {
        return path;
    }

    /** Returns the number with which a node's program greets. */
    long register(Consumer<ShimConnection> node) {
        long number = lastNode.incrementAndGet();
        nodes.put(number, node);
        return number;
    }

    void forget(long number) {
        nodes.remove(number);
    }

    /** The JVM would wait 0.3 s at its end for a thread that still accepts. */
    private void close() {
        ShimConnection.close(server);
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
        ByteBuffer greeting = ByteBuffer.allocate(ShimConnection.GREETING_BYTES).order(ByteOrder.nativeOrder());
        while (greeting.hasRemaining() && channel.read(greeting) >= 0) {
            // the next part
        }
        Consumer<ShimConnection> node = greeting.hasRemaining() ? null : nodes.get(greeting.getLong(0));
        if (node == null) { // it has been killed
            channel.close();
        } else {
            node.accept(new ShimConnection(channel, greeting));
        }
    }
}
