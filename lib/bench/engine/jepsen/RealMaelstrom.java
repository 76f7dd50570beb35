package bench.engine.jepsen;

import module java.base;
import module java.net.http;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.text.Nouns;
import bench.program.Cache;
import bench.program.FileHead;
import bench.program.InstallException;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * Jepsen's own Maelstrom: finds it, or downloads it and unpacks it into the cache, wholly or not at all. The hash is in
 * base64.
 */
public record RealMaelstrom(Cache cache, URI release, String sha256) {

    private static final String VERSION = "0.2.4";
    private static final URI RELEASE = URI.create(
            "https://github.com/jepsen-io/maelstrom/releases/download/v" + VERSION + "/maelstrom.tar.bz2");
    private static final String SHA256 = "MB7HHWsSrw12XttBP1z1qhBGtWCb1OMTdqC1SVSOV5k=";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int DOWNLOAD_TIMEOUT_MINUTES = 15;

    /** Its documentation, for those who have not installed it. */
    public static final String DOCUMENTATION =
            "https://github.com/jepsen-io/maelstrom/tree/v" + VERSION + "/doc";

    /**
     * What it calls, each with its package: without gnuplot it finds no run valid, without git it starts no test, and
     * without dot it cannot judge a write skew.
     */
    private static final Map<String, String> HELPERS = Map.of("gnuplot", "gnuplot", "git", "git", "dot", "graphviz");

    /** Set for the program that a bench starts as the real Maelstrom. */
    private static final String STARTED = "MAELSTROM_STARTED_BY_BENCH";

    /** How a command begins that JBang has installed. */
    private static final String BY_JBANG = "#!/bin/sh\nexec jbang run ";

    public RealMaelstrom(Cache cache) {
        this(cache, RELEASE, SHA256);
    }

    /** The folder in which Maelstrom is or will be installed. */
    private static Path folder(Cache cache) {
        return cache.folder().resolve("maelstrom-" + VERSION);
    }

    private boolean isInstalled() {
        return Files.exists(folder(cache));
    }

    /** Installs Maelstrom unless it is there, and returns its folder. If that fails, nothing is left behind. */
    public Path install() {
        if (!isInstalled()) {
            try {
                Path work = cache.workFolder();
                try {
                    Path archive = work.resolve("maelstrom.tar.bz2");
                    download(archive);
                    unpack(archive, work);
                    publish(work.resolve("maelstrom"));
                } finally {
                    FileTree.delete(work);
                }
            } catch (IOException e) {
                throw new InstallException("cannot install Maelstrom in " + cache.folder() + ": " + reason(e));
            }
        }
        return folder(cache);
    }

    private void download(Path archive) throws IOException {
        HttpClient client = HttpClient.newBuilder()
                .connectTimeout(CONNECT_TIMEOUT).followRedirects(Redirect.NORMAL).build();
        try {
            int status = client.sendAsync(HttpRequest.newBuilder(release).build(), BodyHandlers.ofFile(archive))
                    .orTimeout(DOWNLOAD_TIMEOUT_MINUTES, TimeUnit.MINUTES).join().statusCode();
            if (status != 200) {
                throw new InstallException("cannot fetch " + release + ": the server answered with status " + status);
            }
        } catch (CompletionException e) {
            throw new InstallException("cannot fetch " + release + ": " + reason(e.getCause()));
        } finally {
            client.shutdownNow();
        }
        String actual = Base64.getEncoder().encodeToString(Cache.sha256Of(archive));
        if (!actual.equals(sha256)) {
            throw new InstallException("will not use " + release + ": its SHA-256 is " + actual + ", not " + sha256);
        }
    }

    private static void unpack(Path archive, Path folder) throws IOException {
        Children.Output tar =
                Children.capture(new ProcessBuilder("tar", "-xjf", archive.toString(), "-C", folder.toString()));
        if (!tar.isSuccess() || !Files.isExecutable(folder.resolve("maelstrom/maelstrom"))) {
            String reason = tar.err().lines().findFirst().orElse("there is no maelstrom/maelstrom in it");
            throw new InstallException("cannot unpack " + archive.getFileName() + " with tar and bzip2: " + reason);
        }
    }

    private void publish(Path unpacked) throws IOException {
        try {
            Files.move(unpacked, folder(cache), StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (!isInstalled()) {
                throw e;
            }
            // Another process has installed it meanwhile. By the hash, it is the same.
        }
    }

    private static String reason(Throwable e) {
        return switch (e) {
            case ConnectException _ -> "there is no connection to the server";
            case TimeoutException _ -> "it took more than " + DOWNLOAD_TIMEOUT_MINUTES + " minutes";
            default -> e.getMessage();
        };
    }

    /** Its command: from {@code MAELSTROM_HOME}, the PATH, or the cache. */
    public static Optional<Path> find(Context context, Cache cache) {
        Map<String, String> environment = context.environment();
        Stream<Path> home = Stream.ofNullable(environment.get("MAELSTROM_HOME")).map(Path::of);
        Stream<Path> path = Platform.pathEntries(environment).map(Path::of);
        return firstIn(Stream.concat(home, path).map(context::resolve)).or(() -> inCache(cache));
    }

    /** The command that {@link #install} has put there. */
    public static Optional<Path> inCache(Cache cache) {
        return firstIn(Stream.of(folder(cache)));
    }

    private static Optional<Path> firstIn(Stream<Path> folders) {
        return folders
                .map(folder -> folder.resolve("maelstrom"))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file) && !isOurs(file))
                .findFirst()
                .map(Path::toAbsolutePath);
    }

    /** Marks what is started: a command of that name may be a way to start this bench, which would never end. */
    public static void mark(Map<String, String> own, Map<String, String> started, Path command) {
        if (own.containsKey(STARTED)) {
            throw new InstallException(command + " is not upstream Maelstrom: it starts this bench. Rename it, or set "
                    + "MAELSTROM_HOME to the folder of upstream Maelstrom");
        }
        started.put(STARTED, command.toString());
    }

    /** What must be installed before it can judge every run, as one sentence. */
    public static Optional<String> needs(Context context) {
        List<String> missing = HELPERS.keySet().stream().sorted(Comparator.reverseOrder())
                .filter(program -> context.onPath(program).isEmpty())
                .toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(("Upstream Maelstrom cannot check every run without "
                + "%s: install %s, with apt or brew").formatted(Nouns.list(missing),
                Nouns.list(missing.stream().map(HELPERS::get).toList())));
    }

    /**
     * Whether this is our own command. It has the same name and may be on the PATH too, perhaps from another clone, or
     * as {@code jbang app install} writes it.
     */
    private static boolean isOurs(Path file) {
        try {
            return FileHead.of(file).text().startsWith(BY_JBANG)
                    || Files.exists(file.toRealPath().resolveSibling("common.sh"));
        } catch (IOException e) {
            return false;
        }
    }
}
