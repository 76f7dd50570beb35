package bench.base.os;

import module java.base;

/**
 * Hides the differences between operating systems in paths, files and environment variables. Features that some systems
 * lack altogether are listed in {@link Capability}.
 */
public final class Platform {

    public static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");
    public static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    /**
     * Whether the bench can use symbolic links. On Windows, only some users may create a link to a folder, and nobody
     * can replace one atomically.
     */
    public static final boolean HAS_LINKS = !IS_WINDOWS;

    public static final File NULL_FILE = new File(IS_WINDOWS ? "NUL" : "/dev/null");

    /** The pause between two attempts to move a file: 50 ms. */
    private static final long MOVE_PAUSE_NANOS = 50_000_000;

    /**
     * On Windows, a virus scanner blocks the move of new files while it reads them. This many attempts take one minute
     * in total.
     */
    private static final int MAX_MOVE_ATTEMPTS = IS_WINDOWS ? 1_200 : 1;

    /**
     * A move onto an existing target gives up sooner. These attempts take a second, in which a reader may close the
     * target. A target that is still open after that may well stay open for ever.
     */
    private static final int MAX_REPLACE_ATTEMPTS = 20;

    private Platform() {}

    /** Returns the entries of an environment's {@code PATH} that are valid paths. */
    public static Stream<String> pathEntries(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator)).filter(Platform::isPath);
    }

    /** Returns the executable that a shell would start for a command, if these were the folders of its PATH. */
    public static Optional<Path> findExecutable(String command, Stream<Path> folders) {
        if (!isPath(command)) {
            return Optional.empty();
        }
        return folders.flatMap(folder -> executableNames(command).map(folder::resolve))
                .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
                .findFirst();
    }

    /** Returns the file names under which a command may be installed, such as {@code go.exe} for {@code go}. */
    public static Stream<String> executableNames(String command) {
        if (IS_WINDOWS && !command.contains(".")) {
            return Stream.of(".exe", ".cmd", ".bat").map(command::concat);
        }
        return Stream.of(command);
    }

    /** Returns the {@code java} executable of a JDK. */
    public static Path java(Path javaHome) {
        return javaHome.resolve(IS_WINDOWS ? "bin/java.exe" : "bin/java");
    }

    /** Returns the script in the project's {@code lib/bin} for a command such as {@code maelstrom}. */
    public static Path launcher(Path projectFolder, String name) {
        return projectFolder.resolve("lib/bin/" + name + (IS_WINDOWS ? ".cmd" : ""));
    }

    /**
     * Returns the bench's folder for downloads and builds, usually {@code ~/.cache/gossip-glomers}. The function {@code
     * find_cache} of {@code lib/bin/common.sh} follows the same rule, because it needs the folder before Java runs. If
     * that folder cannot be written, the script chooses a temporary one, and passes it to the bench.
     */
    public static Path cacheFolder(Map<String, String> environment) {
        Path root =
                folderIn("XDG_CACHE_HOME", environment)
                        .or(() -> IS_WINDOWS ? folderIn("LOCALAPPDATA", environment) : Optional.empty())
                        .orElseGet(() -> userHome(environment).resolve(".cache"));
        return root.resolve("gossip-glomers");
    }

    /** Returns the user's home folder as a shell knows it. Java's {@code user.home} ignores the variable HOME. */
    public static Path userHome(Map<String, String> environment) {
        return folderIn("HOME", environment).orElseGet(() -> Path.of(System.getProperty("user.home")));
    }

    /** Returns the folder that a variable names. An empty variable counts as unset. */
    private static Optional<Path> folderIn(String variable, Map<String, String> environment) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty()).map(Path::of);
    }

    /** Returns a modifiable copy of an environment. On Windows, where PATH is spelled "Path", its keys ignore case. */
    public static Map<String, String> copyEnvironment(Map<String, String> environment) {
        Map<String, String> copy = IS_WINDOWS ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new HashMap<>();
        copy.putAll(environment);
        return copy;
    }

    /**
     * Whether the text is a valid path on this system. Windows forbids characters such as quotes, a colon anywhere but
     * after the drive letter, and names that end with a space.
     */
    public static boolean isPath(String text) {
        if (!IS_WINDOWS) {
            return true;
        }
        boolean hasOnlyValidCharacters = text.matches("(?:[A-Za-z]:)?[^\"*:<>?|]*");
        boolean hasNameEndingInSpace = text.matches(".* (?:[/\\\\].*)?");
        return hasOnlyValidCharacters && !hasNameEndingInSpace;
    }

    /**
     * Checks that a folder can be passed to a JVM as an argument. On Windows, letters outside the system's code page
     * would get lost.
     *
     * @param variable the environment variable with which the user can choose another folder
     */
    public static void requireEncodable(String folder, String variable) throws IOException {
        if (!IS_WINDOWS) {
            return;
        }
        Charset codePage = Charset.forName(System.getProperty("sun.jnu.encoding"));
        if (!codePage.newEncoder().canEncode(folder)) {
            String message =
                    "Java cannot use %s, because this system's code page lacks some of its letters. "
                            + "Set %s to a folder with an ASCII path, such as C:\\glomers\\cache";
            throw new IOException(message.formatted(folder, variable));
        }
    }

    /** Returns the path with forward slashes, which every system understands in a jar, a link or a script. */
    public static String withForwardSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /**
     * Returns the path of a file relative to a folder, with forward slashes. A file on another drive has no relative
     * path, so its full path is returned.
     */
    public static String relative(Path folder, Path file) {
        boolean isOnSameDrive = Objects.equals(folder.getRoot(), file.getRoot());
        return withForwardSlashes(isOnSameDrive ? folder.relativize(file) : file);
    }

    /** Creates a temporary folder that only the current user can access. */
    public static void createPrivateFolder(Path folder) throws IOException {
        if (IS_WINDOWS) {
            Files.createDirectory(folder); // each user has a private temporary directory already
        } else {
            Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rwx------");
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(ownerOnly));
        }
    }

    /**
     * Moves a file or a folder atomically, and returns the target. A file replaces an existing target. On Windows, this
     * retries for a while, because another process that has one of the files open blocks the move.
     */
    public static Path move(Path from, Path to) throws IOException {
        for (int attempt = 1; true; attempt++) {
            try {
                return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException | AtomicMoveNotSupportedException e) {
                throw e; // a retry would not help
            } catch (FileSystemException e) {
                boolean isTargetBlocked = attempt >= MAX_REPLACE_ATTEMPTS && Files.exists(to);
                if (attempt == MAX_MOVE_ATTEMPTS || isTargetBlocked) {
                    throw e;
                }
                LockSupport.parkNanos(MOVE_PAUSE_NANOS);
            }
        }
    }

    /** Returns the arguments to put before a command so that it runs at the lowest priority. Empty on Windows. */
    public static List<String> lowPriorityPrefix() {
        return IS_WINDOWS ? List.of() : List.of("nice", "-n", "19");
    }

    /** Whether this is a Linux that gives transparent huge pages to a process that asks for them. */
    public static boolean hasHugePages() {
        try {
            return !Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[never]");
        } catch (IOException e) {
            return false;
        }
    }
}
