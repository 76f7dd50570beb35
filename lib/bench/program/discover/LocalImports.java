package bench.program.discover;

import module java.base;

/**
 * Finds the local files that an interpreted script imports, directly or through other files.
 *
 * <p>No language is parsed. Each word of a line such as {@code from net import rpc} counts as an import if a module of
 * that name exists. This may find too many files, but an extra watched file only causes an unnecessary rerun.
 */
final class LocalImports {

    /** Matches {@code import}, {@code from}, {@code require_relative} and the like, and a shell's {@code source}. */
    private static final Pattern IMPORT_STATEMENT =
            Pattern.compile("(?m)(?:\\b(?:import|from|require\\w*)\\b|^\\h*(?:source|\\.) )(?<rest>.*)");

    /** Matches a word that may name a module, such as {@code net.rpc} or {@code ../util.js}. */
    private static final Pattern MODULE_NAME = Pattern.compile("[./]*\\w[\\w./-]*");

    private LocalImports() {}

    /**
     * Returns the script, followed by the files that it imports. A module is looked for beside the importing file,
     * beside the script, and in the working folder.
     */
    static List<Path> of(Path script, Path workingFolder) {
        String extension = script.toString().substring(script.toString().lastIndexOf('.'));
        List<Path> files = new ArrayList<>(List.of(script));
        for (int i = 0; i < files.size(); i++) { // a breadth-first search: the list grows during the loop
            Path importer = files.get(i);
            List<Path> folders = List.of(importer.getParent(), script.getParent(), workingFolder);
            for (Path imported : importsOf(importer, folders, extension)) {
                if (!files.contains(imported)) {
                    files.add(imported);
                }
            }
        }
        return files;
    }

    private static List<Path> importsOf(Path importer, List<Path> folders, String extension) {
        List<Path> imports = new ArrayList<>();
        for (String name : moduleNamesIn(importer)) {
            for (Path folder : folders) {
                Path module = folder.resolve(relativePathOf(name, extension));
                imports.addAll(filesOf(module, extension));
            }
        }
        return imports;
    }

    private static List<String> moduleNamesIn(Path file) {
        try {
            return IMPORT_STATEMENT
                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .flatMap(statement -> MODULE_NAME.matcher(statement.group("rest")).results())
                    .map(MatchResult::group)
                    .filter(name -> !name.startsWith("/"))
                    .toList();
        } catch (IOException e) {
            return List.of(); // running the program will report the unreadable file
        }
    }

    /**
     * Returns the path that an imported name stands for. Python's {@code ..net.rpc} counts as the whole package
     * {@code ../net}. Other languages import paths, which stay as they are.
     */
    private static String relativePathOf(String name, String extension) {
        if (!extension.equals(".py")) {
            return name;
        }
        String module = name.replaceFirst("^[./]+", "");
        int leadingDots = name.length() - module.length();
        int levelsUp = Math.max(0, leadingDots - 1); // one dot means the importer's own package
        String topPackage = module.split("\\.")[0];
        return "../".repeat(levelsUp) + topPackage;
    }

    /** Returns the source files of a module, which is a file with or without its extension, or a folder. */
    private static List<Path> filesOf(Path module, String extension) {
        // TypeScript imports the file util.ts under the name util.js.
        Path withExtension = Path.of(module.toString().replaceFirst("\\.js$", "") + extension);
        Stream<Path> asFile = Stream.of(module, withExtension).filter(WatchedFiles::isSource);
        Stream<Path> asFolder =
                WatchedFiles.sourcesIn(module).stream().filter(file -> file.toString().endsWith(extension));
        return Stream.concat(asFile, asFolder).map(Path::normalize).toList();
    }
}
