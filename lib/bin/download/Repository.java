import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reads files from Maven Central, or from the user's mirror of it, and explains why that fails. */
final class Repository {

    private static final int CONNECT_TIMEOUT_MS = 10_000;
    /** A mirror is silent while it fetches a file that it does not have yet. */
    private static final int READ_TIMEOUT_MS = 120_000;
    private static final int MAX_REDIRECTS = 10;
    /** The wireless network of a full room drops connections. */
    private static final int MAX_ATTEMPTS = 3;

    static { // otherwise Java gives a proxy no password for an HTTPS connection; Maven does
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private final MavenSettings settings;
    private final MavenSettings.Server server;

    Repository(MavenSettings settings) throws IOException {
        this.settings = settings;
        this.server = settings.central();
    }

    URI address(String path) {
        return server.url().resolve(path);
    }

    byte[] get(String path) throws IOException {
        URI address = address(path);
        for (int attempt = 1; ; attempt++) {
            try {
                return address.getScheme().equals("file") ? Files.readAllBytes(Path.of(address)) : get(address, 0);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS || !(e instanceof SocketException)) {
                    String route = proxy(address).address() instanceof InetSocketAddress proxy
                            ? " through the proxy " + proxy.getHostString() + ":" + proxy.getPort() : "";
                    throw new IOException("cannot download " + address + route + ": " + reason(e, address), e);
                }
            }
        }
    }

    /** Follows redirects itself, so that no other server sees the mirror's password. */
    private byte[] get(URI address, int redirects) throws IOException {
        HttpURLConnection connection = open(address);
        int status = connection.getResponseCode();
        String location = connection.getHeaderField("Location");
        if (status / 100 == 3 && location != null && redirects < MAX_REDIRECTS) {
            return get(address.resolve(location), redirects + 1);
        } else if (status != HttpURLConnection.HTTP_OK) {
            throw new IOException("the answer has status " + status + switch (status) {
                case HttpURLConnection.HTTP_UNAUTHORIZED -> "; put the server's password into " + MavenSettings.FILE;
                case HttpURLConnection.HTTP_PROXY_AUTH -> "; put the proxy's password into " + MavenSettings.FILE;
                default -> "";
            });
        }
        try (InputStream in = connection.getInputStream()) {
            byte[] content = in.readAllBytes();
            if (content.length < connection.getContentLengthLong()) {
                throw new EOFException("too few bytes"); // Java 17 does not notice
            }
            return content;
        } catch (IOException e) {
            throw new SocketException("the connection broke in the middle of the file (" + e.getMessage() + ")");
        }
    }

    private HttpURLConnection open(URI address) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(proxy(address));
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("User-Agent", "gossip-glomers"); // some servers refuse Java's own
        if (address.resolve("/").equals(server.url().resolve("/"))) {
            server.headers().forEach(connection::setRequestProperty);
        }
        settings.proxy(address).filter(proxy -> !proxy.username().isEmpty())
                .ifPresent(proxy -> connection.setAuthenticator(authenticator(proxy)));
        return connection;
    }

    /** The one in Maven's settings, or else the one in Java's properties, where the launchers put https_proxy. */
    private Proxy proxy(URI address) throws IOException {
        return address.getHost() == null ? Proxy.NO_PROXY
                : settings.proxy(address).map(proxy -> new Proxy(Proxy.Type.HTTP, proxy.address()))
                        .orElseGet(() -> ProxySelector.getDefault().select(address).get(0));
    }

    /** It answers once. Java would try a wrong password 20 times, which can lock an account. */
    private static Authenticator authenticator(MavenSettings.HttpProxy proxy) {
        AtomicBoolean hasAnswered = new AtomicBoolean();
        return new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() != RequestorType.PROXY || hasAnswered.getAndSet(true) ? null
                        : new PasswordAuthentication(proxy.username(), proxy.password().toCharArray());
            }
        };
    }

    private String reason(IOException e, URI address) throws IOException {
        String advice = proxy(address).type() == Proxy.Type.DIRECT
                ? ". Is there a network? If it has a proxy, set https_proxy to http://HOST:PORT" : "";
        if (e instanceof UnknownHostException) {
            return "cannot look up " + e.getMessage() + advice;
        } else if (e instanceof SocketException || e instanceof SocketTimeoutException) {
            return e.getMessage() + advice;
        } else if (e.getCause() instanceof CertificateException) {
            return "the Java in " + System.getProperty("java.home") + " does not trust the server's certificate ("
                    + e.getMessage() + "). If your network has its own authority, add it: keytool -importcert -cacerts";
        }
        return e.getClass() == IOException.class ? e.getMessage() : e.toString();
    }
}
