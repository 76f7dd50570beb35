package bench.node.preload;

import module java.base;
import bench.base.os.Platform;
import bench.program.NotSimulatableException;

/**
 * The Unix domain socket to which node processes connect in order to get virtual time. All simulations in this JVM
 * share one instance.
 *
 * <p>A node {@linkplain #register registers} before it starts its process, and passes the resulting number to that
 * process in an environment variable. The preloaded library, {@code virtual_time.c}, sends the number back in its
 * greeting, by which this class finds the node that the connection belongs to.
 */
final class ShimSocket {

    /** Used if the temporary folder cannot hold the socket, whose whole path may have only about 100 bytes. */
    private static final String FALLBACK_FOLDER = "/tmp";

    private static ShimSocket instance;

    private final Path path;
    private final ServerSocketChannel server;
    private final Map<Long, Consumer<ShimConnection>> handlersByRegistration = new ConcurrentHashMap<>();
    private final AtomicLong lastRegistration = new AtomicLong();

    private ShimSocket(String parentFolder) throws IOException {
        // A UUID always has the same length. The path is in each program's environment, whose size shifts addresses.
        path = Path.of(parentFolder, UUID.randomUUID().toString(), "time");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            Platform.createPrivateFolder(path.getParent());
            server.bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            close();
            throw e;
        }

        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Thread.ofPlatform().daemon().name("time server").start(this::acceptConnections);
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
        IOException firstFailure;
        try {
            return new ShimSocket(temporaryFolder);
        } catch (IOException e) {
            firstFailure = e;
        }

        try {
            return new ShimSocket(FALLBACK_FOLDER);
        } catch (IOException _) {
            String message =
                    "cannot run in virtual time, because no socket can be opened in %s (%s): "
                            + "set java.io.tmpdir to another folder";
            throw new NotSimulatableException(message.formatted(temporaryFolder, firstFailure.getMessage()));
        }
    }

    Path path() {
        return path;
    }

    /**
     * Registers a node, and returns the number that its programs must send in their greeting.
     *
     * @param handler is called on this socket's thread with each connection of the node
     */
    long register(Consumer<ShimConnection> handler) {
        long registration = lastRegistration.incrementAndGet();
        handlersByRegistration.put(registration, handler);
        return registration;
    }

    /** Removes a node. Later connections with its number are closed at once. */
    void unregister(long registration) {
        handlersByRegistration.remove(registration);
    }

    /** Closes and deletes the socket. An exiting JVM would otherwise wait 0.3 s for the thread that is accepting. */
    private void close() {
        ShimConnection.closeQuietly(server);
        path.toFile().delete();
        path.getParent().toFile().delete();
    }

    private void acceptConnections() {
        while (server.isOpen()) {
            try {
                dispatch(server.accept());
            } catch (IOException e) {
                // A program was killed while it connected. That does not affect the others.
            }
        }
    }

    /** Reads the greeting of a new connection, and passes the connection to the node that it names. */
    private void dispatch(SocketChannel channel) throws IOException {
        ByteBuffer greeting = ByteBuffer.allocate(ShimConnection.GREETING_BYTES).order(ByteOrder.nativeOrder());
        boolean isComplete = ShimConnection.readFully(channel, greeting);
        if (!isComplete) { // the program has been killed
            channel.close();
            return;
        }

        long registration = greeting.getLong(ShimConnection.REGISTRATION_OFFSET);
        Consumer<ShimConnection> handler = handlersByRegistration.get(registration);
        if (handler == null) { // the node has been killed
            channel.close();
            return;
        }
        handler.accept(new ShimConnection(channel, greeting));
    }
}
