package bench.program.discover;

import module java.base;

/**
 * Finds the local files that an interpreted script imports, directly or through others. It parses no language: each
 * word of an import statement counts if there is such a module. A file too many costs only a rerun.
 */
final class LocalImports {

    private static final Pattern STATEMENT =
            Pattern.compile("(?m)(?:\\b(?:import|from|require\\w*)\\b|^\\h*(?:source|\\.) )(.*)");
    private static final Pattern NAME = Pattern.compile("[./]*\\w[\\w./-]*");

    private LocalImports() {}

    /** The script, and what it imports from beside the importing file, beside itself, or the working folder. */
    static List<Path> of(Path script, Path workingFolder) {
        String extension = script.toString().substring(script.toString().lastIndexOf('.'));
        List<Path> files = new ArrayList<>(List.of(script));
        for (int i = 0; i < files.size(); i++) {
            List<Path> folders = List.of(files.get(i).getParent(), script.getParent(), workingFolder);
            for (String name : namesIn(files.get(i))) {
                folders.stream()
                        .flatMap(folder -> filesOf(folder.resolve(pathOf(name, extension)), extension))
                        .map(Path::normalize)
                        .filter(file -> !files.contains(file))
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static List<String> namesIn(Path file) {
        try {
            return STATEMENT
                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .flatMap(statement -> NAME.matcher(statement.group(1)).results())
                    .map(MatchResult::group)
                    .filter(name -> !name.startsWith("/"))
                    .toList();
        } catch (IOException e) {
            return List.of(); // its test says why it cannot be read
        }
    }

    /** Python's {@code ..net.rpc} stands for the whole package {@code ../net}. Other languages import paths. */
    private static String pathOf(String name, String extension) {
        if (!extension.equals(".py")) {
            return name;
        }
        String module = name.replaceFirst("^[./]+", "");
        int dots = name.length() - module.length();
        return "../".repeat(Math.max(0, dots - 1)) + module.split("\\.")[0];
    }

    /** TypeScript imports {@code util.ts} as {@code util.js}. */
    private static Stream<Path> filesOf(Path module, String extension) {
        Path withExtension = Path.of(module.toString().replaceFirst("\\.js$", "") + extension);
        return Stream.concat(
                Stream.of(module, withExtension).filter(WatchedFiles::isSource),
                WatchedFiles.sourcesIn(module).stream().filter(file -> file.toString().endsWith(extension)));
    }
}
