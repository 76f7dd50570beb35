package bench.program.java;

import module java.base;
import bench.base.os.Children;
import bench.base.os.Platform;

/**
 * The {@code java} that a start script calls, which may be older than the bench's.
 *
 * @param command what the script gives it
 */
public record InstalledJava(Optional<Path> file, JavaCommand command) {

    /** Java 8 calls itself 1.8. */
    private static final Pattern VERSION = Pattern.compile("(?:^|version \")(?:1\\.)?(\\d{1,3})");

    /** The major version of a class file is this much higher than the version of its Java. */
    private static final int MAJOR_VERSION_OFFSET = 44;

    /** @param name a path, or a name to look for on the command's PATH */
    public static InstalledJava find(String name, JavaCommand command) {
        return new InstalledJava(onPath(name, command.environment(), command.folder().orElseThrow()), command);
    }

    /** The file that a shell with this environment and this working folder starts. */
    public static Optional<Path> onPath(String name, Map<String, String> environment, Path folder) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .map(entry -> folder.resolve(entry, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Present if it is missing, or too old for the main class. */
    public Optional<String> whyNoStart() throws IOException, InterruptedException {
        if (file.isEmpty()) {
            return Optional.of("the java that the script calls is not installed");
        }
        int installed = version(file.get());
        int needed = neededVersion();
        return installed == 0 || installed >= needed
                ? Optional.empty()
                : Optional.of(
                        "the script calls %s, which is Java %d, and %s needs Java %d"
                                .formatted(file.get(), installed, command.mainClass(), needed));
    }

    /** 0 if it is unknown. The launcher of macOS or of a version manager lies in no JDK, and must be asked. */
    private int version(Path java) throws IOException, InterruptedException {
        Path real = java.toRealPath();
        if (real.endsWith("bin/java") && Files.exists(real.resolveSibling("../release"))) {
            return versionIn(Build.Jdk.at(real.resolveSibling("..")).version());
        }
        ProcessBuilder builder =
                new ProcessBuilder(java.toString(), "-version").directory(command.folder().orElseThrow().toFile());
        builder.environment().putAll(command.environment());
        builder.environment().keySet().removeAll(JavaCommand.OPTION_VARIABLES); // an agent may wait for a debugger
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Children.run(builder.redirectInput(Platform.NULL_FILE), printed::writeBytes, printed::writeBytes);
        return versionIn(printed.toString(StandardCharsets.UTF_8));
    }

    private static int versionIn(String text) {
        Matcher version = VERSION.matcher(text);
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }

    /** 0 if the main class is missing, which its first start reports. */
    private int neededVersion() throws IOException {
        for (Path entry : command.classpath()) {
            try (FileSystem jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
                Path main =
                        (jar == null ? entry : jar.getPath("/"))
                                .resolve(command.mainClass().replace('.', '/') + ".class");
                if (Files.exists(main)) {
                    try (DataInputStream header = new DataInputStream(Files.newInputStream(main))) {
                        header.skipNBytes(Integer.BYTES + Short.BYTES); // the magic number and the minor version
                        return header.readUnsignedShort() - MAJOR_VERSION_OFFSET;
                    }
                }
            }
        }
        return 0;
    }
}
