import module java.base;
import bench.node.jvm.NodeConsole;
import tools.jackson.databind.json.JsonMapper;

/**
 * A process that runs one {@code maelstrom} command after the other. Only the first of them waits for a JVM to start
 * and to warm up. A mark ends what each command prints, also through the processes that it starts.
 */
final class CommandServer implements AutoCloseable {

    private static final char END = '\0';
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Process process;
    private final Reader out;
    private final Reader err;

    /** @param java starts a JVM with this class's main method */
    CommandServer(Shell shell, List<String> java) {
        ProcessBuilder builder = new ProcessBuilder(java).directory(shell.folder().toFile());
        builder.environment().putAll(shell.environment());
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out = process.inputReader(StandardCharsets.UTF_8);
        err = process.errorReader(StandardCharsets.UTF_8);
    }

    synchronized Shell.Result run(String... arguments) {
        try {
            process.outputWriter(StandardCharsets.UTF_8).append(JSON.writeValueAsString(List.of(arguments)))
                    .append('\n').flush();
            CompletableFuture<String> complaints = CompletableFuture.supplyAsync(() -> read(err),
                    reading -> Thread.ofPlatform().daemon().start(reading)); // the common pool has few threads
            String printed = read(out);
            return new Shell.Result(Integer.parseInt(read(out)), printed, complaints.join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Reader in) {
        StringBuilder text = new StringBuilder();
        try {
            for (int next = in.read(); next != END; next = in.read()) {
                if (next < 0) {
                    throw new AssertionError("The command has ended the JVM that ran it, and printed: " + text);
                }
                text.append((char) next);
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the process, because nothing more comes on its stdin. */
    @Override
    public void close() throws Exception {
        process.outputWriter(StandardCharsets.UTF_8).close();
        process.waitFor();
    }

    public static void main(String... args) throws IOException {
        Locale.setDefault(Locale.ROOT);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        NodeConsole.install();
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            int status = Bench.run(JSON.readValue(request, String[].class));
            System.out.print("" + END + status + END);
            System.out.flush();
            System.err.print(END);
            System.err.flush();
        }
        System.exit(0);
    }
}
