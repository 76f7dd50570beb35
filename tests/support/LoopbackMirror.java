import module java.base;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

/** A Maven mirror with its own certificate, a proxy that leads only to it, and a server for JBang's release. */
final class LoopbackMirror implements Closeable {

    /** Not localhost, for which no proxy is asked. */
    private static final String HOST = "mirror.test";

    private static final String PASSWORD = "changeit";
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    record Request(String path, boolean isProxied) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();
    volatile boolean isEmpty;

    /** Null for status 404. */
    volatile byte[] release;

    /** The user:password that the proxy demands, or null. */
    volatile String proxyLogin;

    private final HttpsServer mirror = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final HttpServer releases = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final ServerSocket proxy = new ServerSocket(0, 0, LOOPBACK);
    private final Set<Integer> tunnelPorts = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Path keys;
    private final Path hosts;

    /** Makes a key store with a certificate for mirrors. That takes a second, so they can share it. */
    static Path makeKeys(Path folder) {
        Path keys = folder.resolve("keys.p12");
        Shell.in(folder)
                .run(
                        "",
                        System.getProperty("java.home") + "/bin/keytool",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=" + HOST,
                        "-ext",
                        "san=dns:" + HOST,
                        "-keystore",
                        keys,
                        "-storepass",
                        PASSWORD);
        return keys;
    }

    LoopbackMirror(Path repository, Path keys, Path work) throws IOException, GeneralSecurityException {
        this.keys = keys;
        hosts = Files.writeString(work.resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        mirror.setHttpsConfigurator(new HttpsConfigurator(tls));
        mirror.createContext(
                "/",
                exchange -> {
                    String path = exchange.getRequestURI().getPath().substring(1);
                    requests.add(new Request(path, tunnelPorts.contains(exchange.getRemoteAddress().getPort())));
                    Path file = repository.resolve(path);
                    reply(exchange, isEmpty || Files.notExists(file) ? null : Files.readAllBytes(file));
                });
        mirror.setExecutor(threads);
        mirror.start();
        releases.createContext("/", exchange -> reply(exchange, release));
        releases.start();
        threads.submit(() -> {
            while (true) { // until close() makes accept() throw
                Socket client = proxy.accept();
                threads.submit(() -> tunnel(client));
            }
        });
    }

    String url() {
        return "https://" + HOST + ":" + mirror.getAddress().getPort();
    }

    String releaseUrl() {
        return "http://127.0.0.1:" + releases.getAddress().getPort() + "/jbang.zip";
    }

    int proxyPort() {
        return proxy.getLocalPort();
    }

    /** With these, a JVM trusts the mirror, and can look up no other host. */
    String javaOptions() {
        return "-Djdk.net.hosts.file=%s -Djavax.net.ssl.trustStore=%s -Djavax.net.ssl.trustStorePassword=%s"
                .formatted(hosts, keys, PASSWORD);
    }

    private static void reply(HttpExchange exchange, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
            if (body != null) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Void tunnel(Socket client) throws IOException {
        try (client;
                Socket server = new Socket(LOOPBACK, mirror.getAddress().getPort())) {
            String head =
                    new BufferedReader(new InputStreamReader(client.getInputStream()))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .collect(Collectors.joining("\n"));
            OutputStream out = client.getOutputStream();
            if (proxyLogin != null && !head.contains(Base64.getEncoder().encodeToString(proxyLogin.getBytes()))) {
                out.write("HTTP/1.0 407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\n\r\n".getBytes());
                return null;
            }
            tunnelPorts.add(server.getLocalPort());
            out.write("HTTP/1.0 200 OK\r\n\r\n".getBytes());
            threads.submit(() -> {
                try (client) { // so that the client does not reuse a connection that the mirror has closed
                    return server.getInputStream().transferTo(out);
                }
            });
            client.getInputStream().transferTo(server.getOutputStream());
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        mirror.stop(0);
        releases.stop(0);
        proxy.close();
        threads.shutdown();
    }
}
