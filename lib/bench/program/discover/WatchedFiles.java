package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.program.Program;
import bench.program.java.JavaCommand;
import bench.program.java.Sources;

/**
 * Finds the files that a program is made of, so that watch mode can rerun a test when one of them changes. This also
 * works for a command that names none of its files, such as {@code python3 -m node}.
 */
public final class WatchedFiles {

    /** Folders with build output, downloaded dependencies, or the results of runs. */
    private static final Set<String> SKIPPED_FOLDERS =
            Set.of(
                    "store",
                    "target",
                    "build",
                    "dist",
                    "out",
                    "bin",
                    "obj",
                    "deps",
                    "node_modules",
                    "vendor",
                    "venv",
                    "__pycache__",
                    "_build");

    /**
     * Matches the names of source files. Other files are left out, because a node may write them, for example to save
     * its state. Each run would then trigger the next.
     */
    private static final Pattern SOURCE_NAME =
            Pattern.compile(
                    ".*\\.(?:py|rb|pl|php|lua|jl|[cm]?[jt]sx?|exs?|erl|gleam|go|clj[cs]?|rs|java|kts?|scala|cs|fsx?"
                            + "|[ch]|cc|[ch]pp|hs|zig|swift|mli?|nim|cr|dart|lisp|scm|rkt|sh|toml)");

    /** Matches {@code import}, {@code from}, {@code require_relative} and the like, and a shell's {@code source}. */
    private static final Pattern IMPORT_STATEMENT =
            Pattern.compile("(?m)(?:\\b(?:import|from|require\\w*)\\b|^\\h*(?:source|\\.) )(?<rest>.*)");

    /** Matches a word that may name a module, such as {@code net.rpc} or {@code ../util.js}. */
    private static final Pattern MODULE_NAME = Pattern.compile("[./]*\\w[\\w./-]*");

    // These limits bound the time of a search through a huge folder, such as a home folder.
    private static final int MAX_FILES = 500;
    private static final int MAX_DEPTH = 8;

    private WatchedFiles() {}

    /**
     * Returns the files that a program's command names, and those that they import or include. If the command names
     * only installed programs, or a Go package, the result has all source files in and below the working folder.
     */
    public static List<Path> of(Program program, Context context) {
        if (program instanceof Program.JavaFile) {
            return Sources.mentionedBy(program.file(), context);
        }
        Path workingFolder = context.absoluteFolder();
        List<Path> userFiles = namedUserFiles(program, context);
        boolean isGoPackage = program instanceof Program.GoPackage && Files.isDirectory(program.file());
        if (userFiles.isEmpty() || isGoPackage) {
            return Stream.concat(program.files().stream(), sourcesIn(workingFolder).stream()).distinct().toList();
        }
        return userFiles.stream().flatMap(file -> withImports(file, workingFolder)).distinct().toList();
    }

    /** Returns the files in a program's command and on its Java class path, except for installed programs. */
    private static List<Path> namedUserFiles(Program program, Context context) {
        List<Path> files = new ArrayList<>(program.files());
        JavaCommand.of(program, program.args(), context).ifPresent(java -> files.addAll(java.files()));
        return files.stream().filter(file -> !isInstalled(file, context)).toList();
    }

    /** Returns a file, followed by the files that it may import. */
    private static Stream<Path> withImports(Path file, Path workingFolder) {
        if (isGoFile(file) && isGoProject(workingFolder)) {
            // A file in a Go module or workspace may import the packages in all other folders.
            Stream<Path> otherPackages =
                    sourcesIn(workingFolder).stream()
                            .filter(other -> isGoFile(other) && !other.getParent().equals(file.getParent()));
            return Stream.concat(Stream.of(file), otherPackages);
        }
        return isSource(file) ? withLocalImports(workingFolder.resolve(file), workingFolder).stream() : Stream.of(file);
    }

    private static boolean isGoFile(Path file) {
        return file.toString().endsWith(".go");
    }

    private static boolean isGoProject(Path folder) {
        return Files.exists(folder.resolve("go.mod")) || Files.exists(folder.resolve("go.work"));
    }

    private static boolean isSource(Path file) {
        return Files.isRegularFile(file) && SOURCE_NAME.matcher(file.toString()).matches();
    }

    /** Whether a file lies in a folder of the PATH, as an interpreter does. */
    public static boolean isInstalled(Path file, Context context) {
        return Platform.pathEntries(context.environment()).anyMatch(entry -> Path.of(entry).equals(file.getParent()));
    }

    /** Returns up to {@link #MAX_FILES} source files in and below a folder. Symbolic links are left out. */
    public static List<Path> sourcesIn(Path folder) {
        return FileTree.filesBelow(folder, MAX_DEPTH, WatchedFiles::isSearched)
                .filter(file -> isSource(file) && !Files.isSymbolicLink(file))
                .limit(MAX_FILES)
                .toList();
    }

    private static boolean isSearched(Path folder) {
        String name = folder.getFileName().toString();
        return !name.startsWith(".") && !SKIPPED_FOLDERS.contains(name);
    }

    // ---- the imports of an interpreted script ----

    /**
     * Returns the script, followed by the local files that it imports, directly or through others. A module is looked
     * for beside the importing file, beside the script, and in the working folder.
     *
     * <p>No language is parsed. Each word of a line such as {@code from net import rpc} counts as an import if a module
     * of that name exists. This may find too many files, but an extra watched file only causes an unnecessary rerun.
     */
    private static List<Path> withLocalImports(Path script, Path workingFolder) {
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
        Stream<Path> asFolder = sourcesIn(module).stream().filter(file -> file.toString().endsWith(extension));
        return Stream.concat(asFile, asFolder).map(Path::normalize).toList();
    }
}
