package bench.base.os;

import module java.base;

/** What differs between operating systems, apart from the terminal and from each {@link Capability}. */
public final class Platform {

    public static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");
    public static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    /** Some users of Windows may make a symbolic link to a folder, but none can replace it in one step. */
    public static final boolean HAS_LINKS = !IS_WINDOWS;

    public static final File NULL_FILE = new File(IS_WINDOWS ? "NUL" : "/dev/null");

    /** On Windows, a virus scanner blocks the move of new files while it reads them. It gets a minute. */
    private static final int MOVE_ATTEMPTS = IS_WINDOWS ? 1_200 : 1;

    /** A target that exists gets a second, for a reader to close it. It may well be blocked for good. */
    private static final int REPLACE_ATTEMPTS = 20;

    private static final long MOVE_PAUSE_NANOS = 50_000_000;

    private Platform() {}

    /** The names that the file of a command can have. */
    public static Stream<String> fileNames(String command) {
        return IS_WINDOWS && !command.contains(".")
                ? Stream.of(".exe", ".cmd", ".bat").map(command::concat)
                : Stream.of(command);
    }

    public static Path java(Path home) {
        return home.resolve(IS_WINDOWS ? "bin/java.exe" : "bin/java");
    }

    /** One of the commands in {@code lib/bin}. */
    public static Path launcher(Path home, String name) {
        return home.resolve("lib/bin/" + name + (IS_WINDOWS ? ".cmd" : ""));
    }

    public static Path cache(Map<String, String> environment) {
        String usual = System.getProperty("user.home") + "/.cache";
        return Path.of(
                environment.getOrDefault(
                        "XDG_CACHE_HOME", IS_WINDOWS ? environment.getOrDefault("LOCALAPPDATA", usual) : usual),
                "gossip-glomers");
    }

    /** A copy of an environment. Windows ignores the case of names, and calls the PATH "Path". */
    public static Map<String, String> copyOf(Map<String, String> environment) {
        Map<String, String> copy = IS_WINDOWS ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new HashMap<>();
        copy.putAll(environment);
        return copy;
    }

    /** Windows allows no quote in a path, and a colon only after the drive. */
    public static boolean isPath(String text) {
        return !IS_WINDOWS || text.matches("(?:[A-Za-z]:)?[^\"*:<>?|]*") && !text.matches(".* (?:[/\\\\].*)?");
    }

    /**
     * Checks that a folder can be an argument of a JVM. On Windows, letters outside the system's code page get lost.
     *
     * @param variable the environment variable that chooses another folder
     */
    public static void requireEncodable(String folder, String variable) throws IOException {
        if (IS_WINDOWS && !Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder().canEncode(folder)) {
            throw new IOException(
                    ("Java cannot use %s, because this system's code page lacks some of its letters. Set "
                                    + "%s to a folder with an ASCII path, such as C:\\glomers\\cache")
                            .formatted(folder, variable));
        }
    }

    /** A path as every system reads it, in a jar, a link or a script. */
    public static String portable(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /** The portable path from a folder to a file. There is no relative one to another drive. */
    public static String relative(Path folder, Path file) {
        return portable(Objects.equals(folder.getRoot(), file.getRoot()) ? folder.relativize(file) : file);
    }

    /** On Windows, the temporary directory is private already. */
    public static void createPrivateFolder(Path folder) throws IOException {
        if (IS_WINDOWS) {
            Files.createDirectory(folder);
        } else {
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** Moves a file or a folder in one step. A file replaces its target. */
    public static Path move(Path from, Path to) throws IOException {
        for (int attempt = 1; true; attempt++) {
            try {
                return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException | AtomicMoveNotSupportedException e) {
                throw e;
            } catch (FileSystemException e) {
                if (attempt == MOVE_ATTEMPTS || attempt >= REPLACE_ATTEMPTS && Files.exists(to)) {
                    throw e;
                }
                LockSupport.parkNanos(MOVE_PAUSE_NANOS);
            }
        }
    }

    /** What stands before a command that should leave the processor to all others. */
    public static List<String> lowPriority() {
        return IS_WINDOWS ? List.of() : List.of("nice", "-n", "19");
    }

    /** Whether Linux gives huge pages to a process that asks for them. */
    public static boolean hasHugePages() {
        try {
            return !Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[never]");
        } catch (IOException e) {
            return false;
        }
    }
}
