import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Downloads jars with pinned checksums from Maven Central into a folder, and prints their class path. Each line of the
 * input has a SHA-256 and a path in the repository, as sha256sum prints them.
 *
 * <p>The files in this folder keep to Java 17, because such a JDK downloads JBang with them, and JBang a newer JDK.
 */
public final class Download {

    /** As many as a browser opens to one server. */
    private static final int CONNECTIONS = 6;

    private Download() {
    }

    public static void main(String[] args) throws InterruptedException {
        Path folder = Path.of(args[0]);
        ExecutorService pool = Executors.newFixedThreadPool(CONNECTIONS);
        List<Future<Path>> jars = new BufferedReader(new InputStreamReader(System.in)).lines()
                .map(line -> line.split(" +")).map(pin -> pool.submit(() -> provide(pin[1], pin[0], folder))).toList();
        pool.shutdown();
        List<String> classpath = new ArrayList<>();
        try {
            for (Future<Path> jar : jars) {
                classpath.add(jar.get().toString());
            }
        } catch (ExecutionException e) {
            System.err.println("gossip-glomers: " + e.getCause().getMessage());
            System.exit(1);
        }
        System.out.println(String.join(":", classpath));
    }

    /** Needs no network if the folder or Maven's local repository has an intact copy. */
    private static Path provide(String path, String sha256, Path folder) throws IOException, GeneralSecurityException {
        Path jar = folder.resolve(Path.of(path).getFileName());
        if (isIntact(jar, sha256)) {
            return jar;
        }
        MavenSettings settings = MavenSettings.read();
        Path local = settings.localRepository().resolve(path);
        if (isIntact(local, sha256)) {
            return write(jar, Files.readAllBytes(local));
        }
        Repository central = new Repository(settings);
        byte[] content = central.get(path);
        if (!sha256(content).equals(sha256)) {
            throw new IOException("will not use " + central.address(path) + ": its checksum is " + sha256(content)
                    + ", not " + sha256);
        }
        return write(jar, content);
    }

    /** In one step, because another command may be reading the file. */
    private static Path write(Path jar, byte[] content) throws IOException {
        Path partial = Path.of(jar + "." + ProcessHandle.current().pid());
        try {
            Files.createDirectories(jar.getParent());
            return Files.move(Files.write(partial, content), jar, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new IOException("cannot write " + jar + ": " + e, e);
        }
    }

    private static boolean isIntact(Path file, String sha256) throws IOException, GeneralSecurityException {
        return Files.isReadable(file) && sha256(Files.readAllBytes(file)).equals(sha256);
    }

    private static String sha256(byte[] content) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
