package bench.cli.release;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.io.TemporaryFolder;
import bench.base.os.Children;
import bench.base.os.Platform;
import bench.base.text.Nouns;
import bench.program.Cache;

/**
 * Copies the project's files into a package, and leaves out whatever may be private. A package is passed on to others,
 * and even a tracked file may hold a secret: users of direnv add their tokens to {@code .envrc}.
 *
 * <p>So only content with a known origin is copied. In a Git clone, that is the content of the last commit. In an
 * unpacked package, it is the files that still match the package's {@linkplain #FILE_LIST list of files}.
 */
record PublicFiles(Context context) {

    /** The list of all other files in a package, with their checksums, in the format of {@code sha256sum}. */
    static final String FILE_LIST = "lib/package.sha256";

    /** The folder of a package's own JDK. It is never copied, because {@code --with-java} makes a new one. */
    static final String JDK_FOLDER = "lib/java";

    private static final Pattern LIST_LINE = Pattern.compile("(?<checksum>[0-9a-f]{64})  (?<name>.+)");

    /** Matches the single files at the top of the project, such as echo.java. */
    private static final String TOP_FILES = "[^/]+\\.java|README\\.md|devbox\\.json|\\.envrc";

    private static final String WHOLE_FOLDERS = "(\\.ci|\\.github|\\.jbang|tests)/.*";

    /** Matches what a package adds below lib/. Somebody may have committed an unpacked package with these files. */
    private static final String GENERATED_IN_LIB = "java/|package\\.sha256$|bench/(lib/|[^/]+\\.(jar|so|html)$)";

    /** Matches the paths of the project's own files, relative to the project's folder. */
    private static final Pattern PROJECT_FILES =
            Pattern.compile(TOP_FILES + "|" + WHOLE_FOLDERS + "|lib/(?!" + GENERATED_IN_LIB + ").*");

    /** Matches the compiled bench and its libraries in a package. */
    private static final Pattern BENCH_JARS = Pattern.compile("lib/bench/(bench|lib/[^/]+)\\.jar");

    /** In the output of {@code git status --porcelain}, a path follows two letters and a space. */
    private static final int STATUS_PREFIX_LENGTH = 3;

    /**
     * Copies the public files into a folder, and tells the user what is left out.
     *
     * @throws UsageException if it is not known which files are public
     */
    void copyTo(Path root) throws IOException {
        boolean isClone = Files.exists(home().resolve(".git"), LinkOption.NOFOLLOW_LINKS);
        if (isClone) {
            copyCommitted(root);
        } else {
            copyListed(root);
        }
    }

    private Path home() {
        return context.home().toAbsolutePath().normalize();
    }

    // ---- in a clone ----

    private void copyCommitted(Path root) throws IOException {
        String status = run(git("status", "--porcelain", "-z", "--no-renames", "--untracked-files=normal"));
        try (TemporaryFolder work = TemporaryFolder.create("commit-")) {
            Path checkout = work.path().resolve("files");
            checkOutHead(checkout, work.path().resolve("index"));
            copyMatching(checkout, root, PROJECT_FILES);
        }

        for (String entry : status.split("\0")) {
            String name = entry.isEmpty() ? "" : entry.substring(STATUS_PREFIX_LENGTH);
            if (PROJECT_FILES.matcher(name).matches()) {
                boolean isInPackage = Files.isRegularFile(root.resolve(name));
                noteLeftOut(isInPackage ? "the uncommitted changes to " + name : name + ", which is not committed");
            }
        }
    }

    /** Writes the files of the last commit into a folder. A temporary index leaves the user's own index as it is. */
    private void checkOutHead(Path folder, Path index) throws IOException {
        String prefix = "--prefix=" + Platform.withForwardSlashes(folder.toAbsolutePath()) + "/";
        ProcessBuilder fillIndex = git("read-tree", "HEAD");
        // A committed link becomes a file with the link's text, because its target may be private.
        ProcessBuilder writeFiles = git("-c", "core.symlinks=false", "checkout-index", "--all", prefix);
        for (ProcessBuilder step : List.of(fillIndex, writeFiles)) {
            step.environment().put("GIT_INDEX_FILE", index.toAbsolutePath().toString());
            run(step);
        }
    }

    /** Prepares a Git command for this clone, and for no repository that surrounds it or that a hook has named. */
    private ProcessBuilder git(String... arguments) {
        ProcessBuilder git = context.in(home()).process(List.of("git", "--no-optional-locks"));
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        git.environment().put("GIT_CEILING_DIRECTORIES", String.valueOf(home().getParent()));
        return git;
    }

    /** Runs Git, and returns its output. If Git fails, nothing tells public files from private ones. */
    private String run(ProcessBuilder git) {
        String refusal = "Cannot pack " + home() + ", because Git cannot say what is committed there: ";
        try {
            Children.Output output = Children.capture(git);
            String reason = output.err().lines().findFirst().orElse("exit status " + output.status().getAsInt());
            require(output.isSuccess(), refusal + reason);
            return output.out();
        } catch (IOException e) {
            throw new UsageException(refusal + e.getMessage());
        }
    }

    // ---- in an unpacked package ----

    private void copyListed(Path root) throws IOException {
        List<String> missing = new ArrayList<>();
        for (Map.Entry<String, String> listed : readList().entrySet()) {
            String name = listed.getKey();
            if (name.startsWith(JDK_FOLDER + "/")) {
                continue;
            }

            Path file = home().resolve(name);
            boolean isUnchanged = Files.isRegularFile(file) && checksum(file).equals(listed.getValue());
            if (isUnchanged) {
                copy(file, root.resolve(name));
            } else if (BENCH_JARS.matcher(name).matches()) {
                throw new UsageException(file + " is changed or missing, and a package needs it. Use a fresh copy");
            } else if (Files.exists(file)) {
                noteLeftOut(name + ", which has changed");
            } else {
                missing.add(name);
            }
        }
        if (!missing.isEmpty()) {
            noteLeftOut("what is missing here: " + Nouns.list(missing));
        }
    }

    /** Returns the checksums in the list of files, by the files' relative paths. */
    private Map<String, String> readList() throws IOException {
        Path list = home().resolve(FILE_LIST);
        String noOrigin = "Cannot pack %s: it is no Git clone and has no %s, so any file in it may be private";
        require(Files.isRegularFile(list), noOrigin.formatted(home(), FILE_LIST));

        List<String> lines = LenientText.decodeUtf8(list, Files.readAllBytes(list)).lines().toList();
        require(!lines.isEmpty(), list + " is empty, so there is nothing to pack");
        Map<String, String> checksums = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = LIST_LINE.matcher(lines.get(i));
            if (!line.matches() || !isInsideFolder(line.group("name"))) {
                throw new LenientText.Unreadable(list, i + 1, "it is not a checksum and a path in the package");
            }
            checksums.put(line.group("name"), line.group("checksum"));
        }
        return checksums;
    }

    /** Whether a path stays inside any folder against which it is resolved. */
    private static boolean isInsideFolder(String name) {
        if (!Platform.isPath(name)) {
            return false;
        }
        Path path = Path.of(name);
        return path.getRoot() == null && !path.normalize().startsWith("..");
    }

    /** Adds the {@linkplain #FILE_LIST list of its files} to a folder that does not have one yet. */
    static void writeList(Path root) throws IOException {
        StringBuilder list = new StringBuilder();
        for (String name : filesIn(root)) {
            list.append(checksum(root.resolve(name))).append("  ").append(name).append('\n');
        }
        Files.writeString(root.resolve(FILE_LIST), list);
    }

    private static String checksum(Path file) throws IOException {
        return HexFormat.of().formatHex(Cache.sha256Of(file));
    }

    // ---- in both ----

    private void noteLeftOut(String what) {
        context.err().println("Left out: " + what);
    }

    /** Copies the files whose relative paths match a pattern. */
    static void copyMatching(Path source, Path destination, Pattern wanted) throws IOException {
        for (String name : filesIn(source)) {
            if (wanted.matcher(name).matches()) {
                copy(source.resolve(name), destination.resolve(name));
            }
        }
    }

    private static void copy(Path file, Path copy) throws IOException {
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Returns the relative paths of all files below a folder, sorted, and with forward slashes. */
    private static List<String> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).map(file -> Platform.relative(folder, file)).sorted().toList();
        }
    }
}
