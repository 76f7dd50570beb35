import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The downloader in lib/bin/download, with local servers as mirrors and proxies. */
class DownloadTest {

    private static final byte[] JAR = "a jar".getBytes();
    private static final String LOGIN = "Basic " + Base64.getEncoder().encodeToString("me:secret".getBytes());
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);
    private static final HttpHandler SERVES = exchange -> {
        exchange.sendResponseHeaders(200, JAR.length);
        exchange.getResponseBody().write(JAR);
    };

    @TempDir
    static Path classes;
    @TempDir
    Path home;
    final List<HttpServer> servers = new ArrayList<>();
    /** The path and the Authorization header of each. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void itCompilesForJava17() {
        Path sources = Machine.BIN.resolve("download");
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "--release", "17",
                "-Xlint:all", "-Werror", "-cp", sources.toString(), "-d", classes.toString(),
                sources + "/Download.java"));
    }

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void thePinnedLibrariesAreThoseThatTheBenchDeclares() throws Exception {
        Shell.Result resolved = Shell.in(Shell.home())
                .run("", Machine.BIN.resolve("jbang"), "info", "classpath", "--deps-only", "lib/bench/Bench.java");
        assertEquals(0, resolved.status(), resolved.err());
        List<Path> pinned = Files.readAllLines(Shell.home().resolve("lib/bench/libraries.sha256")).stream()
                .map(line -> Path.of(line.split(" +")[1])).toList();
        assertEquals(artifacts(Stream.of(resolved.out().strip().split(":")).map(Path::of)), artifacts(pinned.stream()));
        Pattern.compile("//DEPS .+:(.+):(.+)").matcher(Files.readString(Shell.home().resolve("lib/bench/Bench.java")))
                .results().map(library -> library.group(1) + "-" + library.group(2) + ".jar")
                .forEach(jar -> assertTrue(pinned.stream().anyMatch(pin -> pin.endsWith(jar)), jar + " is not pinned"));
    }

    /** Without versions: JBang lets Jackson's parent POM choose older parts of JUnit than JUnit itself names. */
    private static List<Path> artifacts(Stream<Path> jars) {
        return jars.map(jar -> jar.getParent().getParent().getFileName()).sorted().toList();
    }

    @Test
    void aJarIsDownloadedOnceAndAgainIfItIsDamaged() throws Exception {
        settings(mirror(serve(SERVES) + "/maven"));
        assertDownloads();
        assertDownloads();
        assertEquals(List.of("/maven/org/a.jar null"), requests);
        Files.writeString(home.resolve("jars/a.jar"), "damaged");
        assertDownloads();
    }

    @Test
    void mavensLocalCopyNeedsNoNetwork() throws Exception {
        settings(mirror(serve(SERVES)));
        Files.write(Files.createDirectories(home.resolve("local/org")).resolve("a.jar"), JAR);
        assertDownloads();
        assertEquals(List.of(), requests);
    }

    @Test
    void theRepositoryIsTheOneThatMavenWouldChoose() throws Exception {
        settings("""
                <mirrors><mirror><mirrorOf>*</mirrorOf><url>%1$s/all</url></mirror>
                <mirror><mirrorOf>central</mirrorOf><url>%1$s/central/</url></mirror></mirrors>
                """.formatted(serve(SERVES)));
        assertDownloads();
        Files.delete(home.resolve("jars/a.jar"));
        settings("""
                <mirrors><mirror><mirrorOf>*, !central</mirrorOf><url>%1$s/others</url></mirror></mirrors>
                <profiles><profile><id>work</id><repositories>
                <repository><id>central</id><url>%1$s/profile</url></repository></repositories></profile></profiles>
                <activeProfiles><activeProfile>work</activeProfile></activeProfiles>
                """.formatted(serve(SERVES)));
        assertDownloads();
        assertEquals(List.of("/central/org/a.jar null", "/profile/org/a.jar null"), requests);
    }

    @Test
    void onlyTheMirrorGetsItsPassword() throws Exception {
        String storage = serve(SERVES);
        settings(login("${env.PASSWORD}") + mirror(serve(exchange -> {
            exchange.getResponseHeaders().add("Location", storage + "/moved");
            exchange.sendResponseHeaders(302, -1);
        })));
        assertDownloads();
        assertEquals(List.of("/org/a.jar " + LOGIN, "/moved null"), requests);
    }

    /** The passwords are the output of Maven 3.8.7. */
    @Test
    void anEncryptedPasswordNeedsItsMasterPassword() throws Exception {
        settings(login("{iefX13xqwdwHcMJA1iBgzSCmZcy5f3pVzveTGXk1MpU=}") + mirror(serve(SERVES)));
        assertFails("cannot decrypt a password");
        Files.writeString(home.resolve(".m2/settings-security.xml"),
                "<settingsSecurity><master>{w/obNeXyQgYHsZ/VAz8ZvMo+lFP05Kb3WgpU6D3Bvws=}</master></settingsSecurity>");
        assertDownloads();
        assertEquals(List.of("/org/a.jar " + LOGIN), requests);
    }

    @Test
    void aProxyGetsItsPasswordOnceAndIsNamedIfItRefuses() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 0, ANY_PORT.getAddress())) {
            Thread.ofPlatform().daemon().start(() -> refuseAll(proxy));
            String proxies = "<proxies><proxy><host>127.0.0.1</host><port>" + proxy.getLocalPort()
                    + "</port><username>me</username><password>secret</password>%s</proxy></proxies>";
            settings(proxies.formatted("") + mirror(serve(SERVES).replace("http:", "https:")));
            assertFails("through the proxy 127.0.0.1:" + proxy.getLocalPort(), "put the proxy's password into");
            assertEquals(List.of(LOGIN), requests);
            settings(proxies.formatted("<nonProxyHosts>a|127.*</nonProxyHosts>") + mirror(serve(SERVES)));
            assertDownloads();
        }
    }

    private void refuseAll(ServerSocket proxy) {
        while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
                new BufferedReader(new InputStreamReader(client.getInputStream())).lines()
                        .takeWhile(line -> !line.isEmpty()).filter(line -> line.matches("(?i)proxy-authorization.*"))
                        .forEach(line -> requests.add(line.split(": ")[1]));
                client.getOutputStream().write(
                        "HTTP/1.0 407 Log in\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\n\r\n".getBytes());
            } catch (IOException | UncheckedIOException e) {
                // the client has given up, or the test has ended
            }
        }
    }

    @Test
    void theProxyInJavasPropertiesIsAsked() throws Exception {
        settings(mirror(serve(exchange -> exchange.sendResponseHeaders(403, -1))));
        assertDownloads("-Dhttp.proxyHost=127.0.0.1", "-Dhttp.proxyPort=" + URI.create(serve(SERVES)).getPort(),
                "-Dhttp.nonProxyHosts=");
    }

    @Test
    void aDroppedConnectionIsTriedAgain() throws Exception {
        settings(mirror(serve(exchange -> {
            exchange.sendResponseHeaders(200, JAR.length);
            exchange.getResponseBody().write(JAR, 0, requests.size() == 1 ? 2 : JAR.length);
            exchange.getResponseBody().flush();
        })));
        assertDownloads();
        assertEquals(2, requests.size());
    }

    @Test
    void eachFailureHasItsOwnReason() throws Exception {
        for (Map.Entry<Integer, String> answer : Map.of(200, "its checksum is", 401, "the server's password",
                404, "status 404").entrySet()) {
            settings(mirror(serve(exchange -> exchange.sendResponseHeaders(answer.getKey(), -1))
                    .replace("//", "//me:secret@")));
            assertFails(answer.getValue());
        }
        stopServers();
        assertFails("Is there a network?");
        settings("\n<mirrors>");
        assertFails("settings.xml:2: ");
        settings(mirror("nexus"));
        assertFails("the url of company is no https, http or file address");
    }

    @Test
    void aCertificateMustBeTrusted() throws Exception {
        Path keys = home.resolve("keys.p12");
        Shell.in(home).run("", System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-keyalg", "EC",
                "-dname", "CN=mirror", "-ext", "san=ip:127.0.0.1", "-keystore", keys, "-storepass", "secret");
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(KeyStore.getInstance(keys.toFile(), "secret".toCharArray()), "secret".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        settings(mirror("https://" + start(server, SERVES)));
        assertFails("does not trust the server's certificate");
        assertDownloads("-Djavax.net.ssl.trustStore=" + keys, "-Djavax.net.ssl.trustStorePassword=secret");
    }

    private String serve(HttpHandler handler) throws IOException {
        return "http://" + start(HttpServer.create(ANY_PORT, 0), handler);
    }

    private String start(HttpServer server, HttpHandler handler) {
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
                handler.handle(exchange);
            }
        });
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private static String mirror(String url) {
        return "<mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>" + url + "</url></mirror></mirrors>";
    }

    private static String login(String password) {
        return "<servers><server><id>company</id><username>me</username><password>%s</password></server></servers>"
                .formatted(password);
    }

    private void settings(String content) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve(".m2")).resolve("settings.xml"),
                "<settings xmlns='http://maven.apache.org/SETTINGS/1.0.0'>" + content + "</settings>");
    }

    private void assertDownloads(String... options) throws Exception {
        Shell.Result result = download(options);
        assertEquals("jars/a.jar\n", result.out(), result.err());
        assertEquals(new String(JAR), Files.readString(home.resolve("jars/a.jar")));
    }

    private void assertFails(String... reasons) throws Exception {
        Shell.Result result = download();
        assertEquals(1, result.status());
        assertEquals(1, result.err().lines().count(), result.err());
        assertTrue(Stream.of(reasons).allMatch(result.err()::contains), result.err());
        assertFalse(result.err().contains("secret"), result.err());
        assertTrue(Files.notExists(home.resolve("jars/a.jar")));
    }

    private Shell.Result download(String... options) throws Exception {
        return Shell.in(home).with("JBANG_REPO", home.resolve("local")).with("PASSWORD", "secret")
                .run(sha256(JAR) + "  org/a.jar\n", Stream.of(Shell.SHORT_LIVED_JAVA, List.of(options),
                        List.of("-Duser.home=" + home, "-cp", classes, "Download", "jars")).flatMap(List::stream)
                        .toArray());
    }

    private static String sha256(byte[] content) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
