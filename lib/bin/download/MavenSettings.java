import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** What the user's {@code ~/.m2/settings.xml} says about the way to Maven Central: mirror, proxy and passwords. */
record MavenSettings(Node document) {

    static final Path FILE = Path.of(System.getProperty("user.home"), ".m2/settings.xml");

    private static final URI CENTRAL = URI.create("https://repo.maven.apache.org/maven2/");
    private static final Pattern URL = Pattern.compile("(https?://|file:)(?:([^/@]*)@)?(\\S+?)/*");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(env\\.)?([^}]+)}");
    private static final Pattern ENCRYPTED = Pattern.compile("\\{([A-Za-z0-9+/=]{44,})}");

    /** A repository, and the HTTP headers with which the user logs in to it. */
    record Server(URI url, Map<String, String> headers) {}

    record HttpProxy(InetSocketAddress address, String username, String password) {}

    static MavenSettings read() throws IOException {
        return new MavenSettings(parse(FILE));
    }

    Path localRepository() {
        String folder = System.getenv().getOrDefault("JBANG_REPO", text(document, "settings/localRepository"));
        return folder.isEmpty() ? FILE.resolveSibling("repository") : Path.of(folder);
    }

    Server central() throws IOException {
        Optional<Node> mirror = mirror().or(this::centralOfProfile);
        if (mirror.isEmpty()) {
            return new Server(CENTRAL, Map.of());
        }
        String id = text(mirror.get(), "id");
        Matcher url = URL.matcher(text(mirror.get(), "url"));
        if (!url.matches()) {
            throw new IOException(FILE + ": the url of " + id + " is no https, http or file address");
        }
        Map<String, String> headers = new HashMap<>();
        if (url.group(2) != null) {
            headers.put("Authorization", basic(URI.create(url.group()).getUserInfo()));
        }
        for (Node server : all(document, "settings/servers/server").filter(each -> has(each, "id", id)).toList()) {
            if (!has(server, "username", "")) {
                headers.put("Authorization", basic(text(server, "username") + ":" + password(server)));
            }
            all(server, "configuration/httpHeaders/property")
                    .forEach(header -> headers.put(text(header, "name"), text(header, "value")));
        }
        return new Server(URI.create(url.group(1) + url.group(3) + "/"), headers);
    }

    /** As in Maven, a mirror of Central alone comes before those with a pattern. */
    private Optional<Node> mirror() {
        return preferring("mirrorOf", "central", all(document, "settings/mirrors/mirror").filter(mirror -> {
            List<String> of = List.of(text(mirror, "mirrorOf").split("\\s*,\\s*"));
            return !of.contains("!central") && Stream.of("central", "*", "external:*").anyMatch(of::contains);
        }).toList());
    }

    private Optional<Node> centralOfProfile() {
        List<String> active = all(document, "settings/activeProfiles/activeProfile").map(MavenSettings::text).toList();
        return all(document, "settings/profiles/profile")
                .filter(each -> active.contains(text(each, "id")) || has(each, "activation/activeByDefault", "true"))
                .flatMap(profile -> all(profile, "repositories/repository"))
                .filter(repository -> has(repository, "id", "central")).findFirst();
    }

    /** As in Maven, a proxy for HTTP, which is the default protocol, serves HTTPS if that has none of its own. */
    Optional<HttpProxy> proxy(URI target) throws IOException {
        Optional<Node> found = preferring("protocol", target.getScheme(), all(document, "settings/proxies/proxy")
                .filter(proxy -> List.of("", "http", target.getScheme()).contains(text(proxy, "protocol")))
                .filter(proxy -> !has(proxy, "active", "false") && !isExempt(target.getHost(), proxy)).toList());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Node proxy = found.get();
        try {
            int port = has(proxy, "port", "") ? 8080 : Integer.parseInt(text(proxy, "port"));
            return Optional.of(new HttpProxy(InetSocketAddress.createUnresolved(text(proxy, "host"), port),
                    text(proxy, "username"), password(proxy)));
        } catch (IllegalArgumentException e) {
            throw new IOException(FILE + ": " + text(proxy, "port") + " is no port number", e);
        }
    }

    private static boolean isExempt(String host, Node proxy) {
        return Stream.of(text(proxy, "nonProxyHosts").split("\\s*[|,]\\s*"))
                .anyMatch(glob -> host.matches("(?i)" + Pattern.quote(glob).replace("*", "\\E.*\\Q")));
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /** {@code mvn --encrypt-password} uses a master password, which is itself encrypted with a fixed one. */
    private static String password(Node owner) throws IOException {
        Path security = FILE.resolveSibling("settings-security.xml");
        try {
            return decrypt(text(owner, "password"),
                    decrypt(text(parse(security), "settingsSecurity/master"), "settings.security"));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(FILE + ": cannot decrypt a password with the master password in " + security, e);
        }
    }

    /** In braces and Base64: 8 bytes of salt, the length of the filler, the AES blocks, and the filler. */
    private static String decrypt(String text, String password) throws GeneralSecurityException {
        Matcher encrypted = ENCRYPTED.matcher(text);
        if (!encrypted.find()) {
            return text;
        }
        byte[] bytes = Base64.getDecoder().decode(encrypted.group(1));
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(password.getBytes(UTF_8));
        digest.update(bytes, 0, 8);
        byte[] secret = digest.digest();
        Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
        aes.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, 0, 16, "AES"), new IvParameterSpec(secret, 16, 16));
        return new String(aes.doFinal(bytes, 9, bytes.length - 9 - bytes[8]), UTF_8);
    }

    /** A missing file is an empty document. */
    private static Node parse(Path file) throws IOException {
        try {
            DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // the parser's own one prints
            return Files.exists(file) ? parser.parse(file.toFile()) : parser.newDocument();
        } catch (SAXException | ParserConfigurationException e) {
            String line = e instanceof SAXParseException place ? ":" + place.getLineNumber() : "";
            throw new IOException(file + line + ": " + e.getMessage(), e);
        }
    }

    private static Optional<Node> preferring(String path, String value, List<Node> nodes) {
        return Stream.concat(nodes.stream().filter(node -> has(node, path, value)), nodes.stream()).findFirst();
    }

    private static Stream<Node> all(Node parent, String path) {
        String[] steps = path.split("/", 2);
        return IntStream.range(0, parent.getChildNodes().getLength()).mapToObj(parent.getChildNodes()::item)
                .filter(child -> child.getNodeName().equals(steps[0]))
                .flatMap(child -> steps.length == 1 ? Stream.of(child) : all(child, steps[1]));
    }

    private static boolean has(Node parent, String path, String value) {
        return text(parent, path).equals(value);
    }

    private static String text(Node parent, String path) {
        return all(parent, path).map(MavenSettings::text).findFirst().orElse("");
    }

    /** With the values of environment variables and system properties filled in. */
    private static String text(Node node) {
        return VARIABLE.matcher(node.getTextContent().strip()).replaceAll(variable -> Matcher.quoteReplacement(
                variable.group(1) == null ? System.getProperty(variable.group(2), variable.group())
                        : System.getenv().getOrDefault(variable.group(2), variable.group())));
    }
}
