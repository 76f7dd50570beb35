package bench.report.explain.source;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;

/**
 * Finds the source file for a frame of a JVM's stack trace, which names only the file and its package.
 *
 * <p>It searches the folders around the program and its jar. Folders need not mirror packages, so the package is read
 * from each candidate. Many projects have an {@code org.example.Main}, so a candidate must also fit the line numbers in
 * the class file, if that can be found.
 */
final class JvmSources {

    /** Matches a line comment or a block comment. */
    private static final Pattern COMMENT = Pattern.compile("//.*|(?s:/\\*.*?\\*/)");

    /** Matches a package declaration, such as {@code package org.example}. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?m)^\\s*package\\s+(?<name>[\\p{javaJavaIdentifierPart}.]+)");

    /** Matches a line that cannot be part of a method: a blank line, a line comment, an import or a package. */
    private static final Pattern LINE_WITHOUT_CODE = Pattern.compile("\\s*(//.*|(import|package) .*)?");

    /** A folder that contains one of these is a project or a module. */
    private static final List<String> PROJECT_MARKERS =
            List.of(
                    "src",
                    ".git",
                    "pom.xml",
                    "build.gradle",
                    "build.gradle.kts",
                    "settings.gradle",
                    "settings.gradle.kts");

    /** Enough parent folders to get from {@code nodes/app/build/install/app/lib/app.jar} to its project. */
    private static final int MAX_LEVELS_UP = 8;

    /** The listing of a folder stops at about this many files. The home folder, for example, would take too long. */
    private static final int MAX_FILES = 20_000;

    /** How much of a file is read: 4 MiB, which is far more than a source file has. */
    private static final int MAX_FILE_BYTES = 1 << 22;

    private final List<Path> knownFiles;
    private final List<Path> classpath;
    private final List<Path> searchPlaces;

    /** The folders that have been listed so far, each with the files below it. */
    private final Map<Path, List<Path>> filesByFolder = new HashMap<>();

    /** A class file, and the jar or folder on the classpath that contains it. */
    private record CompiledClass(Path classpathEntry, ClassModel model) {}

    /**
     * Creates a finder for the sources of one program.
     *
     * @param knownFiles   files that are known to belong to the program
     * @param classpath    empty if it is not known
     * @param searchPlaces further files and folders around which to search
     */
    JvmSources(List<Path> knownFiles, List<Path> classpath, List<Path> searchPlaces) {
        this.knownFiles = knownFiles;
        this.classpath = classpath;
        this.searchPlaces = searchPlaces;
    }

    /**
     * Returns the source file with this name, or empty if there is none, or if several different files fit.
     *
     * @param wanted such as {@code org/example/Main.java}, or just {@code Main.java} for a frame from the log of
     *               a script on the helper, which leaves out packages
     */
    Optional<Path> find(Path wanted) {
        List<Path> sameName = knownFiles.stream().filter(file -> file.endsWith(wanted.getFileName())).toList();
        for (Path file : sameName) {
            if (qualifiedName(file).equals(wanted)) {
                return Optional.of(file);
            }
        }
        boolean hasPackage = wanted.getParent() != null;
        if (!hasPackage && !sameName.isEmpty()) {
            return ifUnambiguous(sameName);
        }
        return searchFolders(wanted);
    }

    /** Searches the folders around the program, nearest first, and stops at the first that has a fitting file. */
    private Optional<Path> searchFolders(Path wanted) {
        Optional<CompiledClass> compiled = findClass(wanted);
        boolean mayLackPackage = wanted.getParent() == null && compiled.isEmpty();

        for (Path folder : foldersToSearch(compiled)) {
            List<Path> candidates =
                    filesByFolder.computeIfAbsent(folder, JvmSources::listFiles).stream()
                            .filter(file -> file.endsWith(wanted.getFileName()))
                            .filter(file -> fits(file, wanted, mayLackPackage))
                            .toList();
            if (!candidates.isEmpty()) {
                boolean isDirectlyInFolder = candidates.getFirst().getParent().equals(folder);
                return isDirectlyInFolder ? Optional.of(candidates.getFirst()) : ifUnambiguous(candidates);
            }
        }
        return Optional.empty();
    }

    /** Returns the folders around the wanted class, around the program's classes, and around the search places. */
    private SequencedSet<Path> foldersToSearch(Optional<CompiledClass> compiled) {
        List<Path> places = new ArrayList<>();
        compiled.ifPresent(found -> places.add(found.classpathEntry));
        if (!classpath.isEmpty()) {
            places.add(classpath.getFirst()); // the program's own classes come before its libraries
        }
        places.addAll(searchPlaces);

        SequencedSet<Path> folders = new LinkedHashSet<>();
        places.forEach(place -> folders.addAll(foldersAround(place)));
        return folders;
    }

    /**
     * Whether a file with the right name is the wanted source file.
     *
     * @param mayLackPackage whether the wanted name may have lost its package. Then any package fits, provided that the
     *                       program has a class that was compiled from this file
     */
    private boolean fits(Path file, Path wanted, boolean mayLackPackage) {
        Path name = qualifiedName(file);
        Optional<CompiledClass> compiled = findClass(name);
        if (compiled.isEmpty()) {
            return name.equals(wanted);
        }
        return (name.equals(wanted) || mayLackPackage) && hasCodeOnAllLinesOf(compiled.get().model, file);
    }

    /** Returns the first of these files if all of them have the same text, and otherwise empty. */
    private static Optional<Path> ifUnambiguous(List<Path> files) {
        long differentTexts = files.stream().map(JvmSources::readText).distinct().count();
        return differentTexts == 1 ? Optional.of(files.getFirst()) : Optional.empty();
    }

    /**
     * Returns the given folder, or the folder of the given file, followed by the modules and projects above it in the
     * same repository, nearest first.
     */
    private static List<Path> foldersAround(Path place) {
        Path folder = Files.isDirectory(place) ? place : place.getParent();
        List<Path> folders = new ArrayList<>();
        folders.add(folder);

        for (int level = 0; level < MAX_LEVELS_UP && folder != null && folder.getParent() != null; level++) {
            if (isProject(folder)) {
                folders.add(folder);
            }
            if (Files.exists(folder.resolve(".git"))) {
                break; // the root of the repository
            }
            folder = folder.getParent();
        }
        return folders;
    }

    private static boolean isProject(Path folder) {
        return PROJECT_MARKERS.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    /** Lists what is below a folder, breadth first. Does not enter hidden folders, or the store with the runs. */
    private static List<Path> listFiles(Path folder) {
        List<Path> files = new ArrayList<>(FileTree.children(folder).sorted().toList());
        for (int i = 0; i < files.size() && files.size() < MAX_FILES; i++) {
            Path file = files.get(i);
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && !isHiddenOrStore(file)) {
                FileTree.children(file).sorted().forEach(files::add);
            }
        }
        return files;
    }

    /** Whether a folder is hidden, or holds stored runs. A symbolic link named {@code latest} marks the latter. */
    private static boolean isHiddenOrStore(Path folder) {
        return folder.getFileName().toString().startsWith(".") || Files.isSymbolicLink(folder.resolve("latest"));
    }

    /** Returns the package that a file declares, followed by the file's name, as in {@code org/example/Main.java}. */
    private static Path qualifiedName(Path file) {
        String withoutComments = COMMENT.matcher(readText(file)).replaceAll(" ");
        Matcher declaration = PACKAGE.matcher(withoutComments);
        String packageName = declaration.find() ? declaration.group("name") : "";
        return Path.of(packageName.replace('.', '/')).resolve(file.getFileName());
    }

    /**
     * Returns the class on the classpath that is named after a Java file. It finds none for other languages, on
     * purpose: their compilers also record the lines of inlined code, so their line numbers prove nothing.
     */
    private Optional<CompiledClass> findClass(Path source) {
        String className = source.toString().replaceFirst("\\.java$", "") + ".class";
        for (Path entry : classpath) {
            try (var jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
                Path classFile = jar == null ? entry.resolve(className) : jar.getPath(className);
                if (Files.exists(classFile)) {
                    return Optional.of(new CompiledClass(entry, ClassFile.of().parse(classFile)));
                }
            } catch (IOException | IllegalArgumentException | ProviderNotFoundException e) {
                // A build may be replacing this entry. Without a class, the name and the package still have to match.
            }
        }
        return Optional.empty();
    }

    /** Whether a file has code on each line that the methods of a class refer to, as the class's real source has. */
    private static boolean hasCodeOnAllLinesOf(ClassModel compiled, Path file) {
        List<String> lines = readText(file).lines().toList();
        return compiled.methods().stream()
                .filter(method -> !isSyntheticOrConstructor(method))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(LineNumber.class::isInstance)
                .map(element -> ((LineNumber) element).line())
                .filter(number -> number > 1) // compilers put the code that they generate on line 1
                .allMatch(number -> hasCode(lines, number));
    }

    private static boolean isSyntheticOrConstructor(MethodModel method) {
        return method.flags().has(AccessFlag.SYNTHETIC) || method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    private static boolean hasCode(List<String> lines, int number) {
        return number <= lines.size() && !LINE_WITHOUT_CODE.matcher(lines.get(number - 1)).matches();
    }

    private static String readText(Path file) {
        return LenientText.headOrEmpty(file, MAX_FILE_BYTES);
    }
}
