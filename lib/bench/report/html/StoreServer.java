package bench.report.html;

import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.history.format.JournalFile;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.ClassroomTable;
import bench.report.RunSummary;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.explain.Run;
import bench.run.storage.Store;
import bench.run.storage.TestVerdict;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * Serves a store to a browser: a page of its runs, and their files. It answers only to local host names, to addresses
 * and to the name that it was given (so that no other web page can read it), and shows nothing outside the store.
 */
public final class StoreServer implements AutoCloseable {

    /** An address in the header Host. Another web page can lead a browser here by a name only. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.]+]");

    private static final Map<String, String> TYPES = Map.of("html", "text/html", "svg", "image/svg+xml",
            "png", "image/png");

    private final HttpServer server;
    private final String host;
    private final Path store;
    private final List<RunSummary.Level> levels;
    private final String page = PageTemplate.assemble("runs.html");
    private final Map<Path, Summary> summaries = new ConcurrentHashMap<>();

    /** What a run's files said when they had these sizes and times. */
    private record Summary(List<Object> files, Map<Keyword, Object> content) {
    }

    /** Starts listening on this name or address; port 0 is any that is free. Runs are held against the levels. */
    public StoreServer(Path store, String host, int port, List<RunSummary.Level> levels) throws IOException {
        this.store = store.toAbsolutePath();
        this.host = host;
        this.levels = levels;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), port), 0);
        // Virtual threads are not preempted, so counting one large journal per core would block all other requests.
        server.setExecutor(Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory()));
        server.createContext("/", this::answer);
        server.start();
    }

    public URI address() {
        InetSocketAddress address = server.getAddress();
        String typed = host.contains(":") ? "[" + host + "]" : host;
        String name = address.getAddress().isAnyLocalAddress() ? "localhost" : typed;
        return URI.create("http://" + name + ":" + address.getPort() + "/");
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = String.valueOf(exchange.getRequestHeaders().getFirst("Host")).replaceFirst(":\\d+$", "");
            String path = exchange.getRequestURI().getPath();
            if (!name.equals("localhost") && !name.equals(host) && !ADDRESS.matcher(name).matches()) {
                send(exchange, 403, "text/plain", "This server answers to localhost, to its address, and to the name "
                        + "that --host gives.");
            } else if (!exchange.getRequestMethod().equals("GET")) {
                send(exchange, 405, "text/plain", "This server is read-only.");
            } else if (path.equals("/")) {
                send(exchange, 200, "text/html", page);
            } else if (path.equals("/runs.json")) {
                sendRuns(exchange);
            } else if (path.equals("/messages.json")) {
                sendMessages(exchange, exchange.getRequestURI().getQuery());
            } else {
                sendFile(exchange, path.substring(1));
            }
        }
    }

    /** The page asks every second. It gets an answer only if there is something new. */
    private void sendRuns(HttpExchange exchange) throws IOException {
        List<StoredRun> runs = StoredRun.allIn(store);
        summaries.keySet().retainAll(runs.stream().map(StoredRun::folder).collect(Collectors.toSet()));
        String json = Json.write(Keyword.map("levels", levels.stream().map(RunSummary.Level::toMap).toList(),
                "runs", runs.stream().map(this::summary).toList(), "table", ClassroomTable.read(store)));
        String tag = "\"" + json.length() + "-" + json.hashCode() + "\"";
        if (tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            exchange.sendResponseHeaders(304, -1);
        } else {
            exchange.getResponseHeaders().set("ETag", tag);
            send(exchange, 200, "application/json", json);
        }
    }

    private Map<Keyword, Object> summary(StoredRun run) {
        List<Object> files = Stream.of("results.edn", "stories.edn", "test.edn", TestVerdict.FILE, Store.REPORT)
                .map(name -> run.folder().resolve(name).toFile())
                .<Object>map(file -> List.of(file.length(), file.lastModified())).toList();
        return summaries.compute(run.folder(), (_, known) -> known != null && known.files().equals(files) ? known
                : new Summary(files, new RunSummary(run).toMap(levels))).content();
    }

    private void sendMessages(HttpExchange exchange, String run) throws IOException {
        Optional<Path> journal = find(run + "/" + Store.JOURNAL);
        Map<String, Object> messages;
        try {
            messages = journal.isPresent() ? messagesByType(journal.get())
                    : Map.of("trouble", "There are no messages by type, because a run has no journal.jsonl.");
        } catch (RuntimeException e) { // a broken file may break its reader in any way
            messages = Map.of("trouble", "journal.jsonl cannot be read.");
        }
        send(exchange, 200, "application/json", Json.write(messages));
    }

    private static Map<String, Object> messagesByType(Path journal) {
        Run run = Run.ofJournal(events -> JournalFile.read(journal, events), /* isStopped= */ false);
        Profile profile = run.profiler().profile(Sample.NONE);
        return Map.of("operations", profile.operations(), "types", profile.messages().stream()
                .collect(Collectors.toMap(Profile.Row::type, Profile.Row::count, Long::sum)));
    }

    private Optional<Path> find(String name) throws IOException {
        Path file = store.resolve(name).normalize();
        return Files.exists(file) && file.toRealPath().startsWith(store.toRealPath()) ? Optional.of(file)
                : Optional.empty();
    }

    private void sendFile(HttpExchange exchange, String name) throws IOException {
        Optional<Path> found = find(name);
        if (found.isEmpty()) {
            send(exchange, 404, "text/plain", "There is no such file in the results folder.");
        } else if (Files.isDirectory(found.get())) {
            send(exchange, 200, "text/html", folderPage(found.get()));
        } else {
            header(exchange, TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"));
            exchange.sendResponseHeaders(200, 0); // of any length: a run that goes on writes to its files
            try (OutputStream body = exchange.getResponseBody()) {
                Files.copy(found.get(), body);
            }
        }
    }

    /** Lists a folder without its hidden files, which are the bench's own bookkeeping. */
    private String folderPage(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> !file.getFileName().toString().startsWith(".")).sorted().toList();
        }
        List<String> lines = new ArrayList<>();
        if (folder.endsWith(Store.NODE_LOGS) && FileTree.size(folder) == 0) {
            lines.add("The nodes printed nothing to stderr in this run, so there are no logs.");
        } else if (files.isEmpty()) {
            lines.add("This folder is empty.");
        }
        for (Path file : files) {
            String name = file.getFileName().toString();
            boolean isEmptyFile = Files.isRegularFile(file) && file.toFile().length() == 0;
            lines.add(isEmptyFile ? escape(name) + " (empty)" : link(file, name));
        }

        Path parent = folder.getParent();
        boolean isParentListed = parent.startsWith(store) && !parent.equals(store); // the store has the page of runs
        return PageTemplate.assemble("folder.html")
                .replace("{{parent}}", isParentListed ? link(parent, "Up to " + Platform.relative(store, parent)) : "")
                .replace("{{title}}", escape(Platform.relative(store, folder)))
                .replace("{{files}}", lines.stream().map("<p>%s</p>"::formatted).collect(Collectors.joining("\n")));
    }

    private String link(Path file, String text) {
        try {
            URI address = new URI(null, null, "/" + Platform.relative(store, file), null);
            return "<a href=\"" + escape(address.getRawPath()) + "\">" + escape(text) + "</a>";
        } catch (URISyntaxException e) {
            return escape(text); // no address has this name
        }
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        header(exchange, type);
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    private static void header(HttpExchange exchange, String type) {
        exchange.getResponseHeaders().set("Content-Type", type + (type.startsWith("text") ? "; charset=utf-8" : ""));
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("Cache-Control", "no-store"); // a report may be replaced
    }
}
