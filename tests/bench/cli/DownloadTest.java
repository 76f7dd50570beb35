import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.io.FileTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a clone gets JBang and its libraries. Each test has an empty home, few tools, and servers on loopback. */
@Order(1)
@Tag("slow")
@Tag("real")
class DownloadTest {

    private static final String VERSION = "0.132.1";
    private static final String JBANG = "dev/jbang/jbang-cli/%1$s/jbang-cli-%1$s-all.jar".formatted(VERSION);
    private static final String PICOCLI = "info/picocli/picocli/4.7.7/picocli-4.7.7.jar";
    private static final String WAYS_OUT = "JBang or Maven";

    /** The local repository of whoever runs the tests, which the mirror serves. */
    private static Path upstream;

    private static Path jbangJar;
    private static Path keys;
    private static boolean hasMavensPlugins;

    @TempDir Path home;
    Path repository;
    Path maelstrom;
    BareMachine machine;
    Shell shell;
    LoopbackMirror mirror;

    @BeforeAll
    static void findWhatToServe(@TempDir Path folder) {
        Shell user = new BareMachine(folder).shell();
        String picocli =
                output(
                        user.run(
                                "",
                                BareMachine.BIN.resolve("jbang"),
                                "--fresh",
                                "info",
                                "classpath",
                                "--deps-only",
                                "info.picocli:picocli:4.7.7"));
        upstream = Path.of(picocli.substring(0, picocli.indexOf(PICOCLI)));
        jbangJar =
                Path.of(
                        output(
                                BareMachine.withCommon(
                                        user, "find_cache; ls \"$cache\"/jbang-" + VERSION + "-*/*.jar")));
        keys = LoopbackMirror.makeKeys(folder);
    }

    @BeforeEach
    void aFreshClone() throws Exception {
        machine = new BareMachine(home);
        maelstrom = machine.smallBenchWithCompiledLauncher();
        repository = Files.createDirectory(home.resolve(".m2")).resolve("repository");
        mirror = new LoopbackMirror(upstream, keys, home);
        machine.program("bin/df", "exit 1"); // as in some containers
        install(
                "awk",
                "cat",
                "cksum",
                "cp",
                "cut",
                "dirname",
                "env",
                "find",
                "grep",
                "ln",
                "ls",
                "mkdir",
                "mv",
                "ps",
                "readlink",
                "rm",
                "sed",
                "sleep",
                "sort",
                "tail",
                "tr",
                "uname",
                System.getProperty("os.name").startsWith("Mac") ? "shasum" : "sha256sum");
        machine.program("bin/sh", "exec /bin/sh \"$@\"");
        shell =
                Shell.in(home)
                        .with("HOME", home)
                        .with("PATH", home.resolve("bin"))
                        .with("JAVA_HOME", System.getProperty("java.home"))
                        .with("XDG_CACHE_HOME", home.resolve("cache"))
                        .with("JBANG_DIR", home.resolve(".jbang"))
                        .with("JBANG_REPO", repository)
                        .with("MAVEN_OPTS", "-Duser.home=" + home + " " + mirror.javaOptions());
        for (String name : List.of("http_proxy", "https_proxy", "all_proxy", "no_proxy")) {
            shell = shell.with(name, "").with(name.toUpperCase(Locale.ROOT), "");
        }
        settings("");
        pin("release", mirror.releaseUrl());
    }

    @AfterEach
    void stopServers() throws IOException {
        mirror.close();
    }

    @Test
    void thePinnedLibrariesAreThoseThatTheBenchDeclares() throws Exception {
        Shell.Result resolved =
                Shell.in(Shell.home())
                        .run(
                                "",
                                BareMachine.BIN.resolve("jbang"),
                                "info",
                                "classpath",
                                "--deps-only",
                                "lib/bench/Bench.java");
        assertEquals(0, resolved.status(), resolved.err());
        List<Path> pinned =
                Files.readAllLines(Shell.home().resolve("lib/bench/libraries.sha256")).stream()
                        .map(line -> Path.of(line.split(" +")[1]))
                        .toList();
        assertEquals(artifacts(Stream.of(resolved.out().strip().split(":")).map(Path::of)), artifacts(pinned.stream()));
        Pattern.compile("//DEPS .+:(.+):([^@\\s]+)")
                .matcher(Files.readString(Shell.home().resolve("lib/bench/Bench.java")))
                .results()
                .map(library -> library.group(1) + "-" + library.group(2) + ".jar")
                .forEach(jar -> assertTrue(pinned.stream().anyMatch(pin -> pin.endsWith(jar)), jar + " is not pinned"));
    }

    /** Without versions: JBang lets Jackson's parent POM choose older parts of JUnit than JUnit itself names. */
    private static List<Path> artifacts(Stream<Path> jars) {
        return jars.map(jar -> jar.getParent().getParent().getFileName()).sorted().toList();
    }

    @Test
    void librariesInTheLocalRepositoryNeedNoTool() throws IOException {
        store(PICOCLI, Files.readAllBytes(upstream.resolve(PICOCLI)));
        assertBuilds();
        assertEquals(List.of(), mirror.requests);
    }

    @Test
    void aLibraryWithTheWrongChecksumIsNotUsed() throws IOException {
        store(PICOCLI, "damaged".getBytes());
        assertFails(PICOCLI + ": its checksum");
    }

    @Test
    void theJBangOnThePathDownloadsLibrariesAlsoAfterAFailure() throws IOException {
        machine.program("bin/jbang", "$JAVA_HOME/bin/java $JBANG_JAVA_OPTIONS -jar '" + jbangJar + "' \"$@\"");
        mirror.isEmpty = true;
        assertFails("info.picocli", "the libraries");
        mirror.isEmpty = false;
        assertBuilds();
    }

    @Test
    void afterMavenHasFailedJBangDownloadsTheLibraries() throws IOException {
        machine.program("bin/jbang", "$JAVA_HOME/bin/java $JBANG_JAVA_OPTIONS -jar '" + jbangJar + "' \"$@\"");
        machine.program("bin/mvn", "echo '[ERROR] no plugin'; exit 1");
        Shell.Result result = shell.run("", maelstrom);
        assertEquals("a small bench []", output(result));
        assertTrue(result.err().contains("Maven failed: [ERROR] no plugin"), result.err());
    }

    @Test
    void twoFirstRunsAtOnceTakeJBangFromTheLocalRepository() throws Exception {
        store(JBANG, Files.readAllBytes(jbangJar));
        pin("jar_sha256", sha256(Files.readAllBytes(jbangJar))); // the user's may be that of the release
        Background.atOnce(2, _ -> shell.run("", maelstrom.resolveSibling("jbang"), "version"))
                .forEach(run -> assertEquals(VERSION, output(run)));
        assertEquals("jbang-" + VERSION + "-all", cached());
    }

    @ParameterizedTest
    @CsvSource({"'', true", "mirror.test, false"})
    void mavenAndJBangUseTheMirrorAndTheProxyVariables(String noProxy, boolean isProxied) throws IOException {
        installMaven();
        shell = shell.with("https_proxy", "http://127.0.0.1:" + mirror.proxyPort()).with("no_proxy", noProxy);
        assertBuildsFromMirror(isProxied);
    }

    @Test
    void mavenAndJBangUseTheProxyPasswordOfTheManual() throws IOException {
        installMaven();
        String manual = Files.readString(Shell.home().resolve("lib/docs/install.md"));
        settings(
                manual.replaceFirst("(?s).*(<proxies>.*</proxies>).*", "$1")
                        .replace("proxy.example", "127.0.0.1")
                        .replace("3128", String.valueOf(mirror.proxyPort())));
        mirror.proxyLogin = "me:secret";
        assertBuildsFromMirror(true);
    }

    @Test
    void withoutMavenJBangComesFromItsRelease() throws Exception {
        install("curl");
        publishRelease();
        assertBuilds();
        assertTrue(Files.notExists(repository.resolve(JBANG)));
    }

    @Test
    void theReleaseIsUnpackedWithUnzipWhereThereIsOne() throws Exception {
        install("curl", "unzip");
        publishRelease();
        assertEquals(VERSION, output(shell.run("", maelstrom.resolveSibling("jbang"), "version")));
    }

    private void publishRelease() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("jbang-" + VERSION + "/bin/jbang.jar"));
            Files.copy(jbangJar, zip);
        }
        mirror.release = bytes.toByteArray();
        pin("release_sha256", sha256(mirror.release));
    }

    @Test
    void aJBangWithTheWrongChecksumIsNotUsed() throws IOException {
        install("curl");
        mirror.release = "damaged".getBytes();
        store(JBANG, mirror.release);
        assertHasNoJBang(JBANG + ": its checksum", mirror.releaseUrl() + ": its checksum", WAYS_OUT);
    }

    @Test
    void withoutAnyToolTheWaysOutAreNamed() {
        assertFails("curl or wget", WAYS_OUT);
    }

    @Test
    void eachFailedSourceGivesItsReasonButNoPassword() throws IOException {
        install("mvn", "curl");
        mirror.isEmpty = true;
        shell = shell.with("https_proxy", "http://me:secret@127.0.0.1:" + mirror.proxyPort());
        assertHasNoJBang("Maven failed: ", mirror.url(), "404", WAYS_OUT);
    }

    @Test
    void aFullDiskIsReportedBeforeAnyDownload() throws IOException {
        machine.program("bin/df", "echo Filesystem; echo //server/My Homes 100000 99000 3072 97% /home/my disk");
        Shell.Result result = shell.run("", maelstrom.resolveSibling("jbang"), "version");
        assertEquals(1, result.status());
        assertTrue(result.err().matches(".* 40 MB.* 3 MB.*\n"), result.err());
    }

    /** Puts real tools on the PATH of the test. They themselves see the whole PATH. */
    private void install(String... tools) throws IOException {
        Shell.assumeThereIs(tools);
        for (String tool : tools) {
            machine.program("bin/" + tool, "PATH='" + Shell.path() + "'; exec " + tool + " \"$@\"");
        }
    }

    /** Also lets the user's Maven download what the mirror must have for it. */
    private void installMaven() throws IOException {
        install("mvn");
        if (!hasMavensPlugins) {
            output(
                    Shell.in(home)
                            .with(
                                    "MAVEN_OPTS",
                                    "-XX:TieredStopAtLevel=1 " + System.getenv().getOrDefault("MAVEN_OPTS", ""))
                            .run(
                                    "",
                                    "mvn",
                                    "--quiet",
                                    "--file",
                                    BareMachine.BIN.resolve("jbang-pom.xml"),
                                    "-Djbang.version=" + VERSION,
                                    "-Dmaven.repo.local=" + upstream));
            hasMavensPlugins = true;
        }
    }

    /** Changes a constant in the clone's lib/bin/jbang. */
    private void pin(String name, String value) throws IOException {
        Path script = maelstrom.resolveSibling("jbang");
        String text = Files.readString(script);
        assertTrue(text.contains("\n" + name + "="), name);
        Files.writeString(script, text.replaceFirst("\n" + name + "=.*", "\n" + name + "=" + value));
    }

    private void store(String path, byte[] content) throws IOException {
        Files.createDirectories(repository.resolve(path).getParent());
        Files.write(repository.resolve(path), content);
    }

    private void settings(String proxies) throws IOException {
        Files.writeString(
                home.resolve(".m2/settings.xml"),
                """
                <settings>
                  <mirrors><mirror><id>company</id><mirrorOf>central</mirrorOf><url>%s</url></mirror></mirrors>%s
                </settings>\
                """
                        .formatted(mirror.url(), proxies));
    }

    private void assertBuilds() {
        assertEquals("a small bench []", output(shell.run("", maelstrom)));
    }

    private void assertBuildsFromMirror(boolean isProxied) {
        assertBuilds();
        assertTrue(mirror.requests.remove(new LoopbackMirror.Request(PICOCLI, isProxied)), mirror.requests::toString);
        assertTrue(Files.notExists(repository.resolve(JBANG)), "Maven has the libraries without JBang");

        output(shell.run("", maelstrom.resolveSibling("jbang"), "version"));
        Stream.of(home.resolve("bin/mvn"), repository.resolve("info"), home.resolve("cache")).forEach(FileTree::delete);
        assertBuilds(); // now with JBang
        for (String jar : List.of(JBANG, PICOCLI)) {
            assertTrue(mirror.requests.contains(new LoopbackMirror.Request(jar, isProxied)), mirror.requests::toString);
        }
    }

    private void assertFails(String... reasons) {
        assertFailure(255, shell.run("", maelstrom), reasons);
    }

    private void assertHasNoJBang(String... reasons) {
        assertFailure(1, shell.run("", maelstrom.resolveSibling("jbang"), "version"), reasons);
    }

    private void assertFailure(int status, Shell.Result result, String... reasons) {
        assertEquals(status, result.status(), result.err());
        assertTrue(Stream.of(reasons).allMatch(result.err()::contains), result.err());
        assertFalse(result.err().contains("secret"), result.err());
        assertEquals("", cached());
    }

    /** Without the empty file that builds lock, which stays. */
    private String cached() {
        return output(shell.run("", "ls", "cache/gossip-glomers")).replace("building.lock", "").strip();
    }

    private static String output(Shell.Result result) {
        assertEquals(0, result.status(), result.out() + result.err());
        return result.out().strip();
    }

    private static String sha256(byte[] content) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
