package bench.node.preload;

import module java.base;
import bench.base.os.Platform;

/**
 * The socket on which programs in virtual time report, one for all simulations of this JVM. The other side is {@code
 * virtual_time.c}. Each program greets with the number of its node.
 */
final class ShimSocket {

    static final ShimSocket INSTANCE = new ShimSocket();

    private final Path path;
    private final ServerSocketChannel server;
    private final Map<Long, Consumer<ShimConnection>> nodes = new ConcurrentHashMap<>();
    private final AtomicLong lastNode = new AtomicLong();

    private ShimSocket() {
        try {
            // The name always has the same length: it is in the programs' memory, and addresses follow it.
            Path folder = Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID().toString());
            Platform.createPrivateFolder(folder);
            path = folder.resolve("time");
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
