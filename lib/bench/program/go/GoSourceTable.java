package bench.program.go;

import module java.base;

/** Reads the table of source files that a Go binary keeps for its stack traces. */
final class GoSourceTable {

    /** The end of an entry in the table of source files, where each path is followed by a null byte. */
    private static final String END_OF_PATH = ".go\0";

    /** A file of the standard library that is part of every binary. Its path shows where that library lies. */
    private static final String RUNTIME_FILE = "/runtime/proc.go";

    private GoSourceTable() {}

    /**
     * Returns the binary's source files, without those of the standard library and of downloaded modules.
     *
     * @param binary the binary's content, with one character for each byte
     */
    static List<Path> userFiles(String binary) {
        Set<String> files = sourceFiles(binary);
        Optional<String> standardLibrary = standardLibraryFolder(files);
        return files.stream()
                .filter(file -> standardLibrary.isEmpty() || !file.startsWith(standardLibrary.get()))
                .filter(file -> !GoModules.isInModuleCache(file))
                .map(Path::of)
                .toList();
    }

    /** Returns the absolute paths in the binary's table of source files. */
    private static Set<String> sourceFiles(String binary) {
        Set<String> files = new LinkedHashSet<>();
        for (int suffix = binary.indexOf(END_OF_PATH); suffix >= 0; suffix = binary.indexOf(END_OF_PATH, suffix + 1)) {
            int start = binary.lastIndexOf('\0', suffix) + 1;
            if (binary.charAt(start) == '/') {
                byte[] path = binary.substring(start, suffix + ".go".length()).getBytes(StandardCharsets.ISO_8859_1);
                files.add(new String(path, StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /** Returns the folder with the sources of Go's standard library, such as {@code /opt/go/src/}. */
    private static Optional<String> standardLibraryFolder(Set<String> files) {
        return files.stream()
                .filter(file -> file.endsWith(RUNTIME_FILE))
                .findFirst()
                .map(file -> file.substring(0, file.length() - RUNTIME_FILE.length()) + "/");
    }
}
