package bench.report.html;

import module java.base;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.FastGzip;
import bench.base.io.Resource;
import bench.check.KeyAccess;
import bench.check.Status;
import bench.history.History;
import bench.history.Journal;
import bench.history.Recording;
import bench.history.format.EdnMap;
import bench.history.format.JournalFile;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.net.CauseInferrer;
import bench.report.RunReport;
import bench.report.cost.ProfileFile;
import bench.report.cost.Sample;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.explain.FaultSummary;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.LimitStop;
import bench.run.storage.Store.StoredCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes {@code report.html}, the page that shows a run: the verdict, the stories, and a diagram of all messages. The
 * page is one file and needs no network. It contains the compressed journal and draws everything from it. Data of a run
 * can never become markup: the journal is base64, and the headline is JSON without any {@code <}.
 *
 * @param command what was run; empty if that is not known
 * @param results the entries of the run's {@code results.edn}; none if it broke
 */
public record Report(String workload, Optional<StoredCommand> command, EdnMap results, Explanations findings) {

    private static final String REPORT = "report.html";
    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([^\"]+)\"></script>");

    private static final double MILLIS_PER_SECOND = 1000;

    /** A metric in the head of the page. */
    public record Fact(String name, String value) { }

    public Status ending() {
        return results.isEmpty() ? Status.BROKEN : Status.of(results);
    }

    /** Present if the run was ended early, because it could no longer meet its limit on messages. */
    Optional<LimitStop> limitStop() {
        return LimitStop.inResults(results);
    }

    /**
     * Whether rates and latencies describe the node. A scenario, such as a shrunk run, has too few operations for that,
     * and a stopped run has only its beginning.
     */
    private boolean hasRates() {
        boolean isScenario = command.isPresent() && command.get().command().indexOf("--scenario") == 1;
        return !isScenario && limitStop().isEmpty();
    }

    /** The figures, in reading order. */
    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        if (limitStop().isPresent()) {
            facts.add(new Fact("operations", limitStop().get().operations() + " begun before the run was stopped"));
        } else if (!results.child("stats").isEmpty()) {
            facts.add(new Fact("operations", Figures.OperationCounts.of(results.child("stats")).describe()));
        }
        results.get(RunReport.WARNING, String.class).ifPresent(warning -> facts.add(new Fact("warning", warning)));
        Figures figures = Figures.of(results);
        if (hasRates() && figures.msgsPerOp() != null) {
            facts.add(new Fact("messages",
                    Figures.digits(figures.msgsPerOp()) + " server messages per operation"));
        }
        if (hasRates() && figures.medianMillis() != null && figures.maxMillis() != null) {
            facts.add(new Fact("reads could be stale for", "median " + span(figures.medianMillis()) + ", at most "
                    + span(figures.maxMillis())));
        }
        EdnMap limits = results.child(Judge.LIMITS);
        for (String name : limits.names()) {
            EdnMap limit = limits.child(name);
            if (!limit.isEmpty()) {
                String reached = limitStop().map(LimitStop::describeRate).orElse(Figures.digits(limit, "reached"));
                facts.add(new Fact("limit of " + name, Figures.digits(limit, "limit") + ", reached " + reached));
            }
        }
        findings.otherNotes().forEach(note -> facts.add(new Fact("note", note.title())));
        return facts;
    }

    private static String span(double millis) {
        return millis < MILLIS_PER_SECOND ? Figures.digits(millis) + " ms"
                : Figures.digits(millis / MILLIS_PER_SECOND) + " s";
    }

    /**
     * Writes the report into a run's folder, which has {@code journal.jsonl}, and maybe {@code why.json}.
     *
     * @param build the folder of the compiled bench, which keeps the page's template
     */
    public Path write(Optional<Path> build, Path folder) throws IOException {
        return write(build, folder, Recording.MAX_TEXT_BYTES);
    }

    /** @param maxBytes the most bytes of the journal in the page; the rest is left out */
    public Path write(Optional<Path> build, Path folder, long maxBytes) throws IOException {
        Path file = folder.resolve("journal.jsonl");
        Consumer<Journal> events = journal -> JournalFile.read(file, new CauseInferrer(journal));
        Optional<byte[]> whole = Optional.empty();
        if (Files.size(file) <= maxBytes) {
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (JournalFile.Writer writer = new JournalFile.Writer(new FastGzip(compressed))) {
                events.accept(writer);
            }
            whole = Optional.of(compressed.toByteArray());
        }
        History history = new History(List.of());
        Run run = new Run(history, KeyAccess.Reader.NONE, events, /* isScenario= */ false, limitStop().isPresent());
        return write(build, folder, run, whole, maxBytes);
    }

    /**
     * The same for a run that has just ended, and is still in memory.
     *
     * @param known what has been found out already
     */
    public Path write(Optional<Path> build, Path folder, Run known, Recording recording) throws IOException {
        return recording.failure().isPresent() ? write(build, folder) // the page shows as much as the file has
                : write(build, folder, known, recording.compressed(), Recording.MAX_TEXT_BYTES);
    }

    /** @param whole the journal in gzip format; empty if it is too long */
    private Path write(Optional<Path> build, Path folder, Run known, Optional<byte[]> whole, long maxBytes)
            throws IOException {
        JsonNode profile = ProfileFile.readJson(folder)
                .orElseGet(() -> ProfileFile.toJson(known.profiler().profile(Sample.NONE)));
        Excerpt.Omission omission = Excerpt.Omission.NONE;
        ByteArrayOutputStream excerpt = new ByteArrayOutputStream();
        if (whole.isEmpty()) {
            try (JournalFile.Writer writer = new JournalFile.Writer(new FastGzip(excerpt))) {
                omission = new Excerpt(known, findings, hops(profile), maxBytes).copy(writer);
            }
        }
        String head = head(omission, profile, folder, known);
        Path report = folder.resolve(REPORT);
        try (OutputStream out = Files.newOutputStream(report)) {
            String[] around = template(build).split(Pattern.quote("{{journal}}"), 2);
            out.write(around[0].replace("{{head}}", head).getBytes(StandardCharsets.UTF_8));
            out.write(Base64.getEncoder().encode(whole.orElseGet(excerpt::toByteArray)));
            out.write(around[1].replace("{{head}}", head).getBytes(StandardCharsets.UTF_8));
        }
        return report;
    }

    /** The messages that have carried the slow values of a profile. */
    private static List<Long> hops(JsonNode profile) {
        return Stream.concat(Stream.of(profile.path("median-value")), profile.path("slowest-values").valueStream())
                .flatMap(route -> route.path("hops").valueStream()).map(hop -> hop.path("message").asLong()).toList();
    }

    /**
     * The headline and what else the page cannot tell from the journal, as JSON for a script element. It contains no
     * {@code <}, so no text in it can end the element.
     */
    private String head(Excerpt.Omission omission, JsonNode profile, Path folder, Run known) throws IOException {
        List<Map<Keyword, Object>> omitted = new ArrayList<>();
        omission.messages().forEach((kind, count) -> omitted.add(Keyword.map("second", kind.second(),
                "type", kind.type(), "src", kind.src(), "count", count)));
        return Json.write(Keyword.map("title", workload(), "ending", ending().toString(),
                "facts", facts().stream().map(fact -> List.of(fact.name(), fact.value())).toList(),
                "stories", ExplanationFile.toMaps(findings.problems()), "remarks", findings.remarksOnFirstError(),
                "why", why(folder),
                "pass", ExplanationFile.readPass(folder).map(ExplanationFile::toMap).orElse(null),
                "steps", SuggestedCommands.after(folder, this),
                "leftOut", omission.words(), "omitted", omitted, "spread", known.propagation().toMap(),
                "profile", profile, "hasRates", hasRates(), "faults", FaultSummary.shown(known.index),
                "links", serverMessagesByLink(known.index),
                "isStopped", limitStop().isPresent(), "terms", TermLanes.of(known, findings).orElse(null)))
                .replace("<", "\\u003c");
    }

    /** Returns how many messages each server has sent to each other server: by sender, and then by receiver. */
    private static Map<String, Map<String, Long>> serverMessagesByLink(RunIndex run) {
        return run.messages().stream().filter(LinkedMessage::isBetweenServers).collect(Collectors.groupingBy(
                LinkedMessage::src, Collectors.groupingBy(LinkedMessage::dest, Collectors.counting())));
    }

    /** The answer of {@code maelstrom why} if the folder has one, otherwise null. */
    private static Object why(Path folder) throws IOException {
        Path file = folder.resolve("why.json");
        if (!Files.exists(file)) {
            return null;
        }
        JsonNode why = JsonMapper.shared().readTree(Files.readString(file));
        Version.check(file, why.path(Version.FIELD).asLong(0));
        Map<String, Object> answer = JsonMapper.shared().readerForMapOf(Object.class).readValue(why);
        answer.putIfAbsent("sentence", sentenceOfOlder(why));
        return answer;
    }

    /** An old {@code why.json} has only the parts of the sentence. */
    private static String sentenceOfOlder(JsonNode why) {
        String step = why.path("step").asString("");
        return "At %.3f s%s, %d of %d continuations fail; a moment before, %d.".formatted(
                why.path("after").path("nanos").asLong() / 1e9, step.isEmpty() ? "" : ", when " + step,
                why.path("after").path("failures").asInt(), why.path("futures").asInt(),
                why.path("before").path("failures").asInt());
    }

    /**
     * The report page without a run. Assembling it takes a cold JVM 100 ms, too much for a run of 500 ms. So the
     * training run after a build stores it there, and a package has it: those who use a package may not write into it.
     */
    private static String template(Optional<Path> build) throws IOException {
        Path kept = build.map(folder -> folder.resolve(REPORT)).orElse(null);
        boolean isKept = kept != null && Files.isReadable(kept);
        String html = isKept ? Files.readString(kept) : assemble(REPORT);
        if (!isKept && kept != null && Files.notExists(kept) && Files.isWritable(kept.getParent())) {
            AtomicFile.write(kept, html);
        }
        return html;
    }

    /** Writes the report page without a run into the folder of a compiled bench. */
    public static void writeTemplate(Path build) throws IOException {
        AtomicFile.write(build.resolve(REPORT), assemble(REPORT));
    }

    /** A page with its styles and scripts inside. */
    static String assemble(String page) {
        String html = Resource.text("bench/report/html/page/" + page);
        html = STYLE.matcher(html).replaceAll(link -> inside("style", link.group(1)));
        return SCRIPT.matcher(html).replaceAll(link -> inside("script", link.group(1)));
    }

    private static String inside(String tag, String name) {
        String text = name.contains("/") ? library(name) : Resource.text("bench/report/html/page/" + name);
        return Matcher.quoteReplacement("<" + tag + ">\n" + text + "\n</" + tag + ">");
    }

    /** A file of a library, by the WebJar's group and artifact, and its path there. Each copy needs the licence. */
    private static String library(String name) {
        String[] parts = name.split("/", 3);
        String version = Resource.text("META-INF/maven/" + parts[0] + "/" + parts[1] + "/pom.properties").lines()
                .filter(line -> line.startsWith("version=")).findFirst().orElseThrow().substring("version=".length());
        String folder = "META-INF/resources/webjars/" + parts[1] + "/" + version + "/";
        return "/*\n" + Resource.text(folder + "LICENSE").strip() + "\n*/\n" + Resource.text(folder + parts[2]);
    }
}
