import module java.base;

/** The fixtures of files that users have stored. {@code tests/stored/README.txt} lists them. */
final class StoredFiles {

    private static final Path FOLDER = Shell.home().resolve("tests/stored");

    private StoredFiles() {}

    static Path path(String name) {
        return FOLDER.resolve(name);
    }

    /** Copies a fixture, which is a file or a whole folder, because commands write beside what they read. */
    static Path copy(String name, Path target) throws IOException {
        Path source = path(name);
        Files.createDirectories(target.getParent());
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Path copy = target.resolve(source.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return target;
    }
}
