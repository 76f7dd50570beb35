import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Event;
import bench.history.format.JournalFile;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Types the commands of one chapter in a copy of the scripts, and draws pictures of their runs. */
final class GuideSession {

    private static final String COST_PLOT = "broadcast-costs.svg";

    private final Path folder;
    private final List<CostPlot.Design> designs = new ArrayList<>();

    /** Through a link, the scripts would be printed with other paths. */
    GuideSession(Path folder) throws IOException {
        this.folder = folder;
        for (String part : List.of("", "lib", "lib/records", "lib/examples", "lib/examples/scenarios")) {
            Path copy = Files.createDirectories(folder.resolve(part));
            try (var files = Files.newDirectoryStream(Shell.home().resolve(part), "*.{java,scenario}")) {
                for (Path file : files) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
    }

    /** Returns the output. */
    String type(String line) throws IOException {
        String[] words = line.split(" ");
        if (!words[0].equals("maelstrom")) {
            Shell.Result result = Shell.in(folder).run("", "sh", "-c", line);
            assertEquals(0, result.status(), result::toString);
            return result.out();
        }
        JsonResult result = JsonResult.run(folder, Stream.of(words).skip(1).toArray(String[]::new));
        if (words[1].equals("challenge") && CostPlot.LEVELS.contains(words[2])) {
            String name =
                    line.replaceAll("^.* 3[de] (\\S*/)?| --seed \\S+", "")
                                    .replace(" --topology", ",")
                                    .replaceFirst(" -- \\d+", "")
                            + batchesOf(result);
            JsonNode json = result.json();
            designs.add(
                    new CostPlot.Design(
                            name,
                            json.get("msgs-per-op").asDouble(),
                            json.get("median-ms").asDouble(),
                            json.get("max-ms").asDouble()));
        }
        return result.output().out() + result.output().err();
    }

    /** A level's first line ends with the nodes' argument, which may come from the script's header. */
    private static String batchesOf(JsonResult level) {
        Matcher argument = Pattern.compile("(?m)^Level .* -- (\\d+)$").matcher(level.output().out());
        return argument.find() ? ", " + argument.group(1) + " ms batches" : "";
    }

    /** Whether any run so far had this message, which is written as on the wire. */
    boolean hasSent(String message) {
        Set<JsonNode> sent = new HashSet<>();
        for (StoredRun run : StoredRun.allIn(folder.resolve("store"))) {
            JournalFile.read(
                    run.folder().resolve("journal.jsonl"),
                    (_, event) -> {
                        if (event instanceof Event.Send send) {
                            sent.add(
                                    JsonMapper.shared()
                                            .createObjectNode()
                                            .put("src", send.src())
                                            .put("dest", send.dest())
                                            .set("body", send.body().json()));
                        }
                    });
        }
        return sent.contains(JsonMapper.shared().readTree(message));
    }

    /** The plot has all designs so far. Any other picture shows the latest run. */
    String draw(Path picture, Focus focus) throws IOException {
        return picture.endsWith(COST_PLOT)
                ? CostPlot.draw(designs)
                : draw(folder.resolve("store/latest"), picture.toString(), focus);
    }

    /** The end of a picture's name can ask for something other than a trace. */
    static String draw(Path run, String name, Focus focus) throws IOException {
        List<Event> journal = new ArrayList<>();
        JournalFile.read(run.resolve("journal.jsonl"), (_, event) -> journal.add(event));
        Optional<Explanation> pass = ExplanationFile.readPass(run);
        Explanation shown = pass.isPresent() ? pass.get() : ExplanationFile.read(run).errors().getFirst();
        if (name.endsWith("-intervals.svg")) {
            return Intervals.draw(journal);
        } else if (name.endsWith("-cycle.svg")) {
            return CycleDiagram.draw(shown, focus);
        }
        return shown.trace().raft().isEmpty()
                ? SequenceDiagram.draw(shown.trace(), journal, focus)
                : LogPanels.draw(shown);
    }
}
