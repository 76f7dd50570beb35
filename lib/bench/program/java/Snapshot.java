package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.program.BuildMemo;
import bench.program.Cache;
import bench.program.ShellWords;

/**
 * Writes a launcher that outlives the build it was made from. Its jars are copies, in a part of the cache that is never
 * pruned. They are stored by content, so snapshots with the same libraries share those, and one start-up archive.
 */
public final class Snapshot {

    private static final String HEADER = "#!/bin/sh\n# Written by maelstrom build.\n";

    /** It writes nothing and starts no process but the JVM, so any number of nodes can start at once. */
    private static final String LAUNCHER =
            HEADER
                    + """
                    for file in %s; do
                      if [ ! -r "$file" ]; then
                        printf '%%s: %%s is missing; make this file again with maelstrom build\\n' "$0" "$file" >&2
                        exit 1
                      fi
                    done
                    """;

    private final Context context;
    private final Cache snapshots;

    /** Fails if the cache is not writable: a temporary one, as other commands use then, would not last. */
    public Snapshot(Context context) throws IOException {
        this.context = context;
        Path folder = Files.createDirectories(context.installation().cache().resolve("snapshots"));
        this.snapshots = new Cache(folder.toRealPath(), context.activities(), BuildMemo.NONE);
    }

    /** Whether the file was written by {@link #write}. */
    public static boolean isLauncher(Path file) throws IOException {
        return Files.isRegularFile(file) && LenientText.head(file, HEADER.length()).equals(HEADER);
    }

    /** Writes an executable file that starts a node with these arguments, followed by the file's own. */
    public void write(Build build, List<String> arguments, Path file) throws IOException {
        AtomicFile.write(file, snapshots.exclusively(() -> launcher(build, arguments)));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String launcher(Build build, List<String> arguments) throws IOException {
        Build copy =
                new Build(
                        build.script(),
                        copy(build.jar()),
                        build.libraries().stream().map(this::copy).toList(),
                        build.mainClass(),
                        build.options(),
                        build.jdk(),
                        build.usesHelper());
        Optional<Path> helper = FastStart.helper(context, build).map(this::copy);
        List<String> command = new ArrayList<>(new FastStart(context, copy, snapshots, helper).preparedCommand());
        command.addAll(arguments);
        List<String> required =
                Stream.concat(Stream.of(copy.jdk().java()), copy.classpath().stream()).map(Path::toString).toList();
        return LAUNCHER.formatted(ShellWords.join(required)) + GarbageCollector.script(command);
    }

    /** Leaves an intact copy alone, because the JVM refuses a start-up archive whose jars have a new timestamp. */
    private Path copy(Path jar) {
        try {
            byte[] content = Files.readAllBytes(jar);
            Path copy = snapshots.place("jars", Cache.key(List.of(content)) + "-" + jar.getFileName());
            return Files.exists(copy) && Files.mismatch(jar, copy) < 0 ? copy : AtomicFile.write(copy, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
