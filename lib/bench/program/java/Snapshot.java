package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.program.BuildMemo;
import bench.program.Cache;
import bench.program.ShellWords;

/**
 * Writes the executable of {@code maelstrom build}: a shell script that starts a JBang script's node as it is now.
 *
 * <p>This launcher must keep working after the build has been pruned from the cache. So it uses copies of the jars, in
 * a part of the cache that is never pruned. The copies are named by their content, so launchers with the same libraries
 * share those libraries, and also the JVM's start-up archive (see {@link FastStart}).
 */
public final class Snapshot {

    /** The first lines of every launcher, by which {@link #isLauncher} recognizes one. */
    private static final String HEADER = "#!/bin/sh\n# Written by maelstrom build.\n";

    /**
     * The part of the launcher that checks that a list of files still exists. Like the rest of the launcher, it writes
     * no file and starts no extra process, so any number of nodes can start at once.
     */
    private static final String FILE_CHECK =
            """
            for file in %s; do
              if [ ! -r "$file" ]; then
                printf '%%s: %%s is missing; make this file again with maelstrom build\\n' "$0" "$file" >&2
                exit 1
              fi
            done
            """;

    private final Context context;
    private final Cache snapshots;

    /**
     * Opens the permanent part of the cache.
     *
     * @throws IOException if the cache is not writable. Other commands then use a temporary cache, but a launcher's
     *                     files must last
     */
    public Snapshot(Context context) throws IOException {
        this.context = context;
        Path folder = Files.createDirectories(context.installation().cache().resolve("snapshots"));
        this.snapshots = new Cache(folder.toRealPath(), context.activities(), BuildMemo.NONE);
    }

    /** Whether the file was written by {@link #write}. */
    public static boolean isLauncher(Path file) throws IOException {
        return Files.isRegularFile(file) && LenientText.head(file, HEADER.length()).equals(HEADER);
    }

    /** Writes an executable launcher. It gives a node these arguments, followed by the launcher's own arguments. */
    public void write(Build build, List<String> arguments, Path file) throws IOException {
        String script = snapshots.exclusively(() -> prepareLauncher(build, arguments));
        AtomicFile.write(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Stores the build's jars and its start-up archive, and returns the text of the launcher. */
    private String prepareLauncher(Build build, List<String> arguments) throws IOException {
        Build stored = withStoredJars(build);
        Optional<Path> helperJar = FastStart.helper(context, build).map(this::store);
        String execLines = new FastStart(context, stored, snapshots, helperJar).preparedExecLines(arguments);

        List<String> requiredFiles = new ArrayList<>(List.of(stored.jdk().java().toString()));
        stored.classpath().forEach(jar -> requiredFiles.add(jar.toString()));
        return HEADER + FILE_CHECK.formatted(ShellWords.join(requiredFiles)) + execLines;
    }

    private Build withStoredJars(Build build) {
        Path jar = store(build.jar());
        List<Path> libraries = build.libraries().stream().map(this::store).toList();
        return new Build(
                build.script(), jar, libraries, build.mainClass(), build.options(), build.jdk(), build.usesHelper());
    }

    /**
     * Returns a permanent copy of a jar. An intact copy is not written again, because the JVM refuses a start-up
     * archive whose jars have a new timestamp.
     */
    private Path store(Path jar) {
        try {
            byte[] content = Files.readAllBytes(jar);
            Path copy = snapshots.place("jars", Cache.key(List.of(content)) + "-" + jar.getFileName());
            boolean isIntact = Files.exists(copy) && Files.mismatch(jar, copy) < 0;
            return isIntact ? copy : AtomicFile.write(copy, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
