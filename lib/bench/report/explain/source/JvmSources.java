package bench.report.explain.source;

import module java.base;
import bench.base.io.FileTree;
import bench.base.io.LenientText;

/**
 * Finds the source file of a class, of which a JVM knows only the name and the package. The package is read from each
 * candidate, since folders need not mirror it.
 */
final class JvmSources {

    private static final Pattern COMMENT = Pattern.compile("//.*|(?s:/\\*.*?\\*/)");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\p{javaJavaIdentifierPart}.]+)");
    private static final Pattern NO_CODE = Pattern.compile("\\s*(//.*|(import|package) .*)?");
    private static final List<String> PROJECT_FILES =
            List.of(
                    "src",
                    ".git",
                    "pom.xml",
                    "build.gradle",
                    "build.gradle.kts",
                    "settings.gradle",
                    "settings.gradle.kts");

    /** Enough to get from {@code nodes/app/build/install/app/lib/app.jar} to its project. */
    private static final int MAX_LEVELS_UP = 8;

    /** A program may lie in the home folder, which takes too long to search. */
    private static final int MAX_FILES = 20_000;

    /** Far more than a source file has. */
    private static final int MAX_BYTES = 1 << 22;

    private final List<Path> named;
    private final List<Path> classpath;
    private final List<Path> places;
    private final Map<Path, List<Path>> filesByFolder = new HashMap<>();

    /** A class file, and the jar or folder that has it. */
    private record Compiled(Path entry, ClassModel model) {}

    /**
     * @param named     files that are known to belong to the program
     * @param classpath empty if it is not known
     * @param places    further files and folders around which to search
     */
    JvmSources(List<Path> named, List<Path> classpath, List<Path> places) {
        this.named = named;
        this.classpath = classpath;
        this.places = places;
    }

    /** @param wanted such as {@code org/example/Main.java}. The helper's log leaves out the package */
    Optional<Path> find(Path wanted) {
        List<Path> own = named.stream().filter(file -> file.endsWith(wanted.getFileName())).toList();
        Optional<Path> exact = own.stream().filter(file -> qualifiedName(file).equals(wanted)).findFirst();
        if (exact.isPresent() || wanted.getParent() == null && !own.isEmpty()) {
            return exact.or(() -> theOnly(own));
        }
        Optional<Compiled> compiled = compiled(wanted);
        boolean mayLackPackage = wanted.getParent() == null && compiled.isEmpty();
        List<Path> folders =
                Stream.of(compiled.map(Compiled::entry).stream(), classpath.stream().limit(1), places.stream())
                        .flatMap(some -> some)
                        .flatMap(JvmSources::foldersAround)
                        .distinct()
                        .toList();
        for (Path folder : folders) {
            List<Path> found =
                    filesByFolder.computeIfAbsent(folder, JvmSources::filesIn).stream()
                            .filter(file ->
                                    file.endsWith(wanted.getFileName()) && matches(file, wanted, mayLackPackage))
                            .toList();
            if (!found.isEmpty()) {
                return found.getFirst().getParent().equals(folder) ? Optional.of(found.getFirst()) : theOnly(found);
            }
        }
        return Optional.empty();
    }

    private boolean matches(Path file, Path wanted, boolean mayLackPackage) {
        Path name = qualifiedName(file);
        if (compiled(name).orElse(null) instanceof Compiled compiled) {
            return (name.equals(wanted) || mayLackPackage) && hasLinesOf(compiled.model, file);
        }
        return name.equals(wanted);
    }

    /** Copies count as one file. */
    private static Optional<Path> theOnly(List<Path> files) {
        return files.stream().map(JvmSources::text).distinct().count() == 1
                ? Optional.of(files.getFirst())
                : Optional.empty();
    }

    /** The folder of a place, and the modules and projects above it in the same repository, nearest first. */
    private static Stream<Path> foldersAround(Path place) {
        Path own = Files.isDirectory(place) ? place : place.getParent();
        Stream<Path> projects =
                Stream.iterate(
                                own,
                                folder -> folder != null && folder.getParent() != null,
                                folder -> Files.exists(folder.resolve(".git")) ? null : folder.getParent())
                        .limit(MAX_LEVELS_UP)
                        .filter(folder -> PROJECT_FILES.stream().map(folder::resolve).anyMatch(Files::exists));
        return Stream.concat(Stream.of(own), projects);
    }

    /** Breadth first, without hidden folders, and without stored runs, whose folder has the link {@code latest}. */
    private static List<Path> filesIn(Path folder) {
        List<Path> files = new ArrayList<>(FileTree.children(folder).sorted().toList());
        for (int i = 0; i < files.size() && files.size() < MAX_FILES; i++) {
            Path file = files.get(i);
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                    && !file.getFileName().toString().startsWith(".")
                    && !Files.isSymbolicLink(file.resolve("latest"))) {
                FileTree.children(file).sorted().forEach(files::add);
            }
        }
        return files;
    }

    private static Path qualifiedName(Path file) {
        Matcher declared = PACKAGE.matcher(COMMENT.matcher(text(file)).replaceAll(" "));
        return Path.of(declared.find() ? declared.group(1).replace('.', '/') : "").resolve(file.getFileName());
    }

    /** The class that is named after a Java file. Other compilers also record the lines of inlined code. */
    private Optional<Compiled> compiled(Path source) {
        String name = source.toString().replaceFirst("\\.java$", "") + ".class";
        for (Path entry : classpath) {
            try (var jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
                Path file = jar == null ? entry.resolve(name) : jar.getPath(name);
                if (Files.exists(file)) {
                    return Optional.of(new Compiled(entry, ClassFile.of().parse(file)));
                }
            } catch (IOException | IllegalArgumentException | ProviderNotFoundException e) {
                // A build is replacing it. The name and the package still have to match.
            }
        }
        return Optional.empty();
    }

    /** Many projects have an {@code org.example.Main}, but only its own source has code on each line of its methods. */
    private static boolean hasLinesOf(ClassModel type, Path file) {
        List<String> lines = text(file).lines().toList();
        return type.methods().stream()
                .filter(method ->
                        !method.flags().has(AccessFlag.SYNTHETIC)
                                && !method.methodName().equalsString(ConstantDescs.INIT_NAME))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(LineNumber.class::isInstance)
                .map(element -> ((LineNumber) element).line())
                .filter(line -> line > 1) // compilers put what they generate on line 1
                .allMatch(line -> line <= lines.size() && !NO_CODE.matcher(lines.get(line - 1)).matches());
    }

    private static String text(Path file) {
        return LenientText.headOrEmpty(file, MAX_BYTES);
    }
}
