package bench.run.storage;

import module java.base;
import bench.base.Lazy;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.history.History;
import bench.history.Op;
import bench.history.Recording;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Json;
import bench.history.format.Keyword;

/**
 * The folder of one test, with Jepsen's layout: {@code store/<workload>/<time>/}. As in Jepsen, {@code store/current}
 * points to the test that began last, and {@code store/latest} to the last one with a history. So a test that was
 * interrupted is never the latest.
 */
public final class Store {

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS");

    private static final DateTimeFormatter LOGGED = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS");

    public static final String JOURNAL = "journal.jsonl";
    public static final String REPORT = "report.html";
    public static final String NODE_LOGS = "node-logs";
    private static final String HISTORY = "history.edn";
    private static final String RESULTS = "results.edn";
    public static final String SCENARIO = "test.scenario";
    static final String WORKLOAD = "workload";
    private static final String DISPOSABLE = ".disposable-";

    private final Path folder;
    private final Supplier<Recording> recording = new Lazy<>(() -> new Recording(journal()));
    private volatile IOException trouble;

    private Store(Path folder) {
        this.folder = folder;
    }

    /** Makes a folder under {@code store/} in the given one, and points {@code store/current} at it. */
    public static Store create(Path parent, String workload) {
        try {
            Store store = new Store(newFolder(parent, workload));
            Files.createDirectory(store.folder.resolve(NODE_LOGS));
            store.link("../current");
            return store;
        } catch (IOException e) {
            Store nowhere = new Store(parent.resolve("store", workload, "none"));
            nowhere.note(e);
            return nowhere;
        }
    }

    /** Moves the only run in another {@code store/}, if there is one, to {@code store/} in the given folder. */
    public static Optional<Store> adopt(Path other, Path parent, String workload) throws IOException {
        Optional<File> run = Stream.ofNullable(other.resolve(workload).toFile().listFiles()).flatMap(Stream::of)
                .filter(file -> Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)).findFirst();
        if (run.isEmpty()) {
            return Optional.empty();
        }
        Store store = new Store(newFolder(parent, workload));
        Files.move(run.get().toPath(), store.folder, StandardCopyOption.ATOMIC_MOVE); // replaces the empty folder
        store.link("../current");
        store.linkLatest();
        return Optional.of(store);
    }

    /** Makes {@code store/} in a folder, in which Git then sees nothing: a run can take hundreds of MB. */
    public static Path root(Path parent) throws IOException {
        return ignoredFolder(parent.resolve("store"));
    }

    /** Makes a folder whose content Git ignores. */
    public static Path ignoredFolder(Path folder) throws IOException {
        Path root = createIfMissing(folder);
        String[] content = root.toFile().list();
        if (content != null && content.length == 0) { // somebody who deletes the file wants to keep runs in Git
            AtomicFile.write(root.resolve(".gitignore"), "*\n");
        }
        return root;
    }

    /**
     * Makes a folder, but never its parent. That may be a temporary folder which Ctrl-C has just deleted, while the
     * thread of the run goes on until the JVM has ended.
     */
    private static Path createIfMissing(Path folder) throws IOException {
        try {
            return Files.createDirectory(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
            return folder;
        }
    }

    /** Makes a folder with a new name; two tests may begin in the same millisecond. */
    private static Path newFolder(Path parent, String workload) throws IOException {
        Path runs = createIfMissing(root(parent).resolve(workload));
        while (true) {
            try {
                return Files.createDirectory(runs.resolve(LocalDateTime.now().format(NAME)));
            } catch (FileAlreadyExistsException e) {
                Thread.onSpinWait();
            }
        }
    }

    /** Only if it has a history. */
    private void linkLatest() {
        if (Platform.HAS_LINKS && Files.exists(folder.resolve(HISTORY))) {
            link("../latest");
            link("latest");
        }
    }

    /** Replaces a link in one step, so that whoever looks at it always finds a run. */
    private void link(String name) {
        Path link = folder.resolveSibling(name).normalize();
        Path fresh = link.resolveSibling(link.getFileName() + "-" + folder.getFileName()); // no other test's
        try {
            Files.createSymbolicLink(fresh, link.getParent().relativize(folder));
            Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | UnsupportedOperationException e) {
            fresh.toFile().delete(); // links are optional: some file systems have none
        }
    }

    /** Lets {@code maelstrom watch} delete this run. The mark names the folder, so a renamed copy does not have it. */
    public void markDisposable() {
        write(DISPOSABLE + folder.getFileName(), "");
    }

    public static boolean isDisposable(Path run) {
        return Files.exists(run.resolve(DISPOSABLE + run.getFileName()));
    }

    public Path folder() {
        return folder;
    }

    public Path journal() {
        return folder.resolve(JOURNAL);
    }

    /** Returns the web page in the folder of a run, if it has been written. */
    public static Optional<Path> findReport(Path folder) {
        return Optional.of(folder.resolve(REPORT)).filter(Files::exists);
    }

    /** Writes the {@link #journal}, and replays it. */
    public Recording recording() {
        return recording.get();
    }

    /** The log file of a node in the folder of a run. It is inside that folder even if the node has an odd name. */
    public static Path nodeLog(Path folder, String node) {
        return folder.resolve(NODE_LOGS).resolve(node.replaceAll("[/\\\\]", "_") + ".log");
    }

    /** Opens a file for UTF-8. Unlike {@link Files#newBufferedWriter}, it writes a node's lone surrogate as "?". */
    static Writer newWriter(Path file) throws IOException {
        return new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8));
    }

    /** Writes {@code history.edn}, and points {@code store/latest} here. */
    public void writeHistory(History history) {
        try (Writer out = newWriter(folder.resolve(HISTORY))) {
            for (Op op : history.ops()) {
                out.append(Edn.write(op)).append('\n');
            }
        } catch (IOException e) {
            note(e);
        }
        linkLatest();
    }

    /** Writes {@code test.edn}. Its version is that of all files in the folder. */
    public void writeTest(StoredCommand test, Provenance provenance) {
        Map<Keyword, Object> fields = Keyword.map(Version.FIELD, (long) Version.FILES,
                "engine", test.engine(), "command", test.command());
        fields.putAll(provenance.toMap());
        write(StoredCommand.FILE, Edn.write(fields) + "\n");
    }

    /** Copies a folder with the sources of a workload file, so that the run can be repeated when that file is gone. */
    public void copyWorkload(Path sources) {
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(WORKLOAD).resolve(sources.relativize(file)));
            }
        } catch (IOException e) {
            note(e);
        }
    }

    /** Returns the copy of a workload file in the folder of a run, if there is one. */
    public static Optional<Path> findWorkloadCopy(Path folder, String fileName) {
        return FileTree.filesBelow(folder.resolve(WORKLOAD), Integer.MAX_VALUE, _ -> true)
                .filter(file -> file.endsWith(fileName)).findFirst();
    }

    /** Writes the scenario that was played, and returns its file. */
    public Path writeScenario(String scenario) {
        write(SCENARIO, scenario);
        return folder.resolve(SCENARIO);
    }

    /** Writes {@code results.edn}, the same as JSON, and as much of {@code jepsen.log} as people's scripts read. */
    public void writeResults(EdnMap results, String verdict) {
        String printed = Edn.print(results.map());
        write(RESULTS, printed + "\n");
        writeJson(results);
        String begin = LocalDateTime.now().format(LOGGED) + "{GMT}\tINFO\t[jepsen test runner] jepsen.";
        write("jepsen.log", begin + "store: Wrote " + folder.resolve(RESULTS) + "\n"
                + begin + "core: " + printed + "\n\n\n" + verdict + "\n");
    }

    /** Writes {@code results.json}, which has the same for programs that do not know EDN. */
    private void writeJson(EdnMap results) {
        write("results.json", Json.print(results.map()) + "\n");
    }

    /** Does so for the {@code results.edn} of the real Maelstrom, if there is one. */
    public void addJson() {
        EdnMap results = readResults();
        if (!results.isEmpty()) {
            writeJson(results);
        }
    }

    /** Nothing if {@code results.edn} is missing or damaged. */
    public EdnMap readResults() {
        try {
            return read(folder.resolve(RESULTS));
        } catch (IOException | LenientText.Unreadable e) {
            return EdnMap.NONE;
        }
    }

    /** Unlike {@link Files#writeString}, accepts a lone surrogate, which a node may print. */
    private void write(String name, String text) {
        try {
            Files.write(folder.resolve(name), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            note(e);
        }
    }

    /** What a file such as {@code results.edn} says, unless it was not written whole, or changed. */
    public static EdnMap read(Path file) throws IOException {
        String text = LenientText.readUtf8(file);
        try {
            if (Edn.read(text) instanceof Map<?, ?> map) {
                return new EdnMap(map);
            }
            throw new IllegalArgumentException("it is not an EDN map");
        } catch (IllegalArgumentException e) {
            throw new LenientText.Unreadable(file, 0, e.getMessage());
        }
    }

    public void note(IOException e) {
        if (trouble == null) {
            trouble = e;
        }
    }

    /** Why files are missing, such as a full disk or a read-only folder. The verdict does not depend on them. */
    public Optional<IOException> trouble() {
        return Optional.ofNullable(trouble);
    }

    /** Why a file could not be read or written. Java's own message may be nothing but the file's name. */
    public static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> denied.getFile() + ": permission denied";
            case FileAlreadyExistsException present -> present.getFile()
                    + (Files.isDirectory(Path.of(present.getFile())) ? " exists already" : " is not a folder");
            case NoSuchFileException missing -> "there is no " + (Files.isDirectory(Path.of(missing.getFile())
                    .toAbsolutePath().getParent()) ? "file " : "folder for ") + missing.getFile();
            default -> e.getMessage() == null ? e.toString() : e.getMessage();
        };
    }

    /** What {@code test.edn} says: the engine, and the words that repeat the run, {@code test} first. */
    public record StoredCommand(String engine, List<String> command) {

        static final String FILE = "test.edn";

        /** What was run in a folder; empty if it has no such file. */
        public static Optional<StoredCommand> read(Path folder) throws IOException {
            Path file = folder.resolve(FILE);
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            EdnMap test = Store.read(file);
            Version.check(file, test.get(Version.FIELD, Number.class).orElse(0).longValue());
            List<String> command = test.list("command", Object.class).stream().map(String::valueOf).toList();
            Optional<String> engine = test.get("engine", String.class);
            if (engine.isEmpty() || command.isEmpty()) {
                throw new LenientText.Unreadable(file, 0, "it does not say what was run");
            }
            return Optional.of(new StoredCommand(engine.get(), command));
        }
    }
}
