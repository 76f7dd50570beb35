import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.jepsen.RealMaelstrom;
import bench.program.Cache;
import bench.program.InstallException;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Maelstrom is installed completely or not at all, and is then found. */
@Tag("slow")
@Tag("real")
class InstallTest {

    @TempDir
    Path folder;
    Cache cache;
    HttpServer server;
    byte[] archive;
    int requests;

    @BeforeEach
    void aServerWithARelease() throws IOException {
        Shell.assumeThereIs("tar");
        Shell.assumeThereIs("bzip2");
        folder = folder.toRealPath();
        cache = Contexts.cache(folder.resolve("cache"));
        archive = archive("maelstrom/maelstrom");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/whole", exchange -> {
            requests++;
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive);
            exchange.close();
        });
        server.createContext("/moved", exchange -> {
            exchange.getResponseHeaders().add("Location", "/whole");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.createContext("/cut", exchange -> {
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive, 0, archive.length / 2);
            exchange.getResponseBody().flush();
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        if (server != null) { // a skipped test has none
            server.stop(0);
        }
    }

    private byte[] archive(String program) throws IOException {
        Path file = Shell.program(folder.resolve("release").resolve(program), "echo real");
        Path tar = folder.resolve("release.tar.bz2");
        Shell.Result result = Shell.in(folder.resolve("release"))
                .run("", "tar", "-cjf", tar, file.getParent().getFileName());
        assertEquals(0, result.status(), result.err());
        return Files.readAllBytes(tar);
    }

    private RealMaelstrom maelstrom(String path) throws Exception {
        String hash = Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(archive));
        return new RealMaelstrom(cache, at(path), hash);
    }

    private URI at(String path) {
        return URI.create("http://localhost:" + server.getAddress().getPort() + path);
    }

    @Test
    void aReleaseIsInstalledOnceAndThenFound() throws Exception {
        assertEquals(Optional.empty(), RealMaelstrom.find(Contexts.withEnvironment(Map.of()), cache));
        Path installed = maelstrom("/moved").install();
        assertEquals(installed, maelstrom("/whole").install());
        assertEquals(1, requests);
        Path command = RealMaelstrom.find(Contexts.withEnvironment(Map.of()), cache).orElseThrow();
        assertEquals(installed.resolve("maelstrom"), command);
        assertEquals("real\n", Shell.in(folder).run("", command).out());
    }

    @Test
    void whateverGoesWrongIsSaidInOneLineAndLeavesNothing() throws Exception {
        RealMaelstrom wrongHash = new RealMaelstrom(cache, at("/whole"),
                "MB7HHWsSrw12XttBP1z1qhBGtWCb1OMTdqC1SVSOV5k=");
        assertFails(wrongHash, "its SHA-256 is");
        assertFails(maelstrom("/cut"), "cannot fetch");
        assertFails(maelstrom("/nothing"), "404");
        archive = archive("maelstrom2/maelstrom");
        assertFails(maelstrom("/whole"), "cannot unpack");
        archive = "no archive".getBytes();
        assertFails(maelstrom("/whole"), "cannot unpack maelstrom.tar.bz2 with tar and bzip2: ");
        server.stop(0);
        assertFails(maelstrom("/whole"), "no connection");
    }

    private void assertFails(RealMaelstrom maelstrom, String reason) throws IOException {
        InstallException e = assertThrows(InstallException.class, maelstrom::install);
        assertTrue(e.getMessage().contains(reason), e.getMessage());
        assertEquals(1, e.getMessage().lines().count(), e.getMessage());
        try (Stream<Path> left = Files.list(cache.folder())) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aCommandOfThatNameThatStartsTheBenchIsFoundOut() {
        Path wrapper = Path.of("/home/ada/bin/maelstrom");
        Map<String, String> environment = new HashMap<>();
        RealMaelstrom.mark(Map.of("PATH", "/usr/bin"), environment, wrapper);
        InstallException e = assertThrows(InstallException.class,
                () -> RealMaelstrom.mark(environment, new HashMap<>(), wrapper));
        assertTrue(e.getMessage().startsWith(wrapper + " is not upstream"));
    }

    @Test
    void theRealMaelstromIsToldFromOurOwnCommand() throws IOException {
        Path home = Shell.program(folder.resolve("home/maelstrom"), "").getParent();
        Path onPath = Shell.program(folder.resolve("bin/maelstrom"), "").getParent();
        Path ours = Shell.home().resolve("lib/bin");
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.createSymbolicLink(links.resolve("maelstrom"), ours.resolve("maelstrom"));
        Path byJBang = Shell.program(folder.resolve("jbang/maelstrom"), "exec jbang run maelstrom@x").getParent();
        assertEquals(Optional.empty(), RealMaelstrom.find(Contexts.withEnvironment(Map.of("PATH", ours + ":" + links
                + ":" + byJBang)), cache));
        assertEquals(Optional.of(onPath.resolve("maelstrom")),
                RealMaelstrom.find(Contexts.withEnvironment(Map.of("PATH", ours + ":" + links + ":" + onPath)), cache));
        assertEquals(Optional.of(home.resolve("maelstrom")),
                RealMaelstrom.find(Contexts.withEnvironment(Map.of("PATH", onPath.toString(), "MAELSTROM_HOME",
                home.toString())), cache));
        Files.delete(links.resolve("maelstrom"));
    }
}
