package bench.program.java;

import module java.base;
import bench.base.os.Children;
import bench.base.os.Platform;

/**
 * The {@code java} executable that a user's start script calls.
 *
 * <p>In-process nodes run on the bench's JDK, so their test may pass although the script's own Java is missing or too
 * old. This class finds that out, so that the user can be warned.
 *
 * @param file    the executable; empty if it is not installed
 * @param command what the script passes to that executable
 */
public record InstalledJava(Optional<Path> file, JavaCommand command) {

    /** Matches the feature version in {@code 21.0.2}, and in {@code openjdk version "1.8.0"}, which is Java 8. */
    private static final Pattern VERSION = Pattern.compile("(?:^|version \")(?:1\\.)?(?<feature>\\d{1,3})");

    private static final int UNKNOWN_VERSION = 0;

    /** The major version of a class file is the Java version plus this offset: Java 8 writes version 52. */
    private static final int MAJOR_VERSION_OFFSET = 44;

    /**
     * Finds the executable that a script starts under this name.
     *
     * @param name a path, or a name to look for on the command's PATH
     */
    public static InstalledJava find(String name, JavaCommand command) {
        return new InstalledJava(findOnPath(name, command.environment(), command.folder().orElseThrow()), command);
    }

    /** Returns the file that a shell with this environment and this working folder would start for a name. */
    public static Optional<Path> findOnPath(String name, Map<String, String> environment, Path folder) {
        return Platform.findExecutable(name, Platform.pathEntries(environment).map(folder::resolve));
    }

    /** Returns a reason if this Java is missing or too old for the main class, and otherwise empty. */
    public Optional<String> whyCannotStart() throws IOException {
        if (file.isEmpty()) {
            return Optional.of("the java that the script calls is not installed");
        }
        int installed = installedVersion(file.get());
        int needed = neededVersion();
        if (installed == UNKNOWN_VERSION || installed >= needed) {
            return Optional.empty();
        }
        String reason = "the script calls %s, which is Java %d, and %s needs Java %d";
        return Optional.of(reason.formatted(file.get(), installed, command.mainClass(), needed));
    }

    private int installedVersion(Path java) throws IOException {
        Path real = java.toRealPath();
        boolean isInJdk = real.endsWith("bin/java") && Files.exists(real.resolveSibling("../release"));
        if (isInJdk) {
            return parseVersion(Build.Jdk.at(real.resolveSibling("..")).version());
        }
        // The launcher of macOS or of a version manager is outside any JDK, so only running it reveals the version.
        return parseVersion(askForVersion(java));
    }

    /** Runs {@code java -version} in the script's folder and environment, and returns all output. */
    private String askForVersion(Path java) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(java.toString(), "-version");
        builder.directory(command.folder().orElseThrow().toFile());
        builder.environment().putAll(command.environment());
        builder.environment().keySet().removeAll(JavaCommand.OPTION_VARIABLES); // an agent may wait for a debugger
        return Children.capture(builder.redirectErrorStream(true)).out();
    }

    /** Returns the feature version in the text, such as 21, or {@link #UNKNOWN_VERSION} if the text has none. */
    private static int parseVersion(String text) {
        Matcher version = VERSION.matcher(text);
        return version.find() ? Integer.parseInt(version.group("feature")) : UNKNOWN_VERSION;
    }

    /**
     * Returns the Java version that the main class needs, or {@link #UNKNOWN_VERSION} if that class is missing.
     * Starting a node reports a missing class.
     */
    private int neededVersion() throws IOException {
        String mainClassFile = command.mainClass().replace('.', '/') + ".class";
        for (Path entry : command.classpath()) {
            OptionalInt version = versionInEntry(entry, mainClassFile);
            if (version.isPresent()) {
                return version.getAsInt();
            }
        }
        return UNKNOWN_VERSION;
    }

    private static OptionalInt versionInEntry(Path folderOrJar, String classFile) throws IOException {
        if (Files.isDirectory(folderOrJar)) {
            return versionOfClass(folderOrJar.resolve(classFile));
        }
        try (FileSystem jar = FileSystems.newFileSystem(folderOrJar)) {
            return versionOfClass(jar.getPath("/").resolve(classFile));
        }
    }

    /** Returns the Java version that a class file needs, or empty if the file does not exist. */
    private static OptionalInt versionOfClass(Path classFile) throws IOException {
        if (!Files.exists(classFile)) {
            return OptionalInt.empty();
        }
        try (DataInputStream header = new DataInputStream(Files.newInputStream(classFile))) {
            header.skipNBytes(Integer.BYTES + Short.BYTES); // the magic number and the minor version
            return OptionalInt.of(header.readUnsignedShort() - MAJOR_VERSION_OFFSET);
        }
    }
}
