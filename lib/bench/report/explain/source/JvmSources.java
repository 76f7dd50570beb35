package bench.report.explain.source;

import module java.base;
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

    /** How much of a file is read: 4 MiB, which is far more than a source file has. */
    private static final int MAX_FILE_BYTES = 1 << 22;

    private final List<Path> knownFiles;
    private final List<Path> classpath;
    private final List<Path> searchPlaces;

    /** The folders that have been listed so far, each with the files below it. */
    private final Map<Path, List<Path>> filesByFolder = new HashMap<>();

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
        Optional<CompiledClass> compiled = CompiledClass.find(wanted, classpath);
        boolean mayLackPackage = wanted.getParent() == null && compiled.isEmpty();

        for (Path folder : foldersToSearch(compiled)) {
            List<Path> candidates =
                    filesByFolder.computeIfAbsent(folder, ProjectFolders::listFiles).stream()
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
        compiled.ifPresent(found -> places.add(found.classpathEntry()));
        if (!classpath.isEmpty()) {
            places.add(classpath.getFirst()); // the program's own classes come before its libraries
        }
        places.addAll(searchPlaces);

        SequencedSet<Path> folders = new LinkedHashSet<>();
        places.forEach(place -> folders.addAll(ProjectFolders.enclosingFolders(place)));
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
        Optional<CompiledClass> compiled = CompiledClass.find(name, classpath);
        if (compiled.isEmpty()) {
            return name.equals(wanted);
        }
        return (name.equals(wanted) || mayLackPackage) && compiled.get().matchesSource(readText(file));
    }

    /** Returns the first of these files if all of them have the same text, and otherwise empty. */
    private static Optional<Path> ifUnambiguous(List<Path> files) {
        long differentTexts = files.stream().map(JvmSources::readText).distinct().count();
        return differentTexts == 1 ? Optional.of(files.getFirst()) : Optional.empty();
    }

    /** Returns the package that a file declares, followed by the file's name, as in {@code org/example/Main.java}. */
    private static Path qualifiedName(Path file) {
        String withoutComments = COMMENT.matcher(readText(file)).replaceAll(" ");
        Matcher declaration = PACKAGE.matcher(withoutComments);
        String packageName = declaration.find() ? declaration.group("name") : "";
        return Path.of(packageName.replace('.', '/')).resolve(file.getFileName());
    }

    private static String readText(Path file) {
        return LenientText.readHeadOrEmpty(file, MAX_FILE_BYTES);
    }
}
