package bench.report.html;

import module java.base;
import bench.history.Journal;
import bench.history.Recording;
import bench.history.format.JournalFile;
import bench.history.format.Json;
import bench.net.CauseInferrer;
import bench.report.cost.ProfileFile;
import bench.report.cost.Sample;
import bench.report.explain.ExplanationFile;
import bench.report.explain.FaultSummary;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import bench.run.storage.Store;
import tools.jackson.databind.JsonNode;

/**
 * The web page that shows a run, {@code report.html}: its {@link Headline}, and a diagram of all messages. The page is
 * one file and needs no network. It contains the compressed journal and draws everything from it. Data of a run can
 * never become markup: the journal is base64, and the rest is JSON without any {@code <}.
 */
public final class Report {

    private final Path folder;
    private final Headline headline;
    private final Run run;
    private final JsonNode profile;
    private final EmbeddedJournal journal;

    /** @param whole the journal in gzip format; empty if it has more than {@code maxBytes} of text */
    private Report(Path folder, Headline headline, Run run, Optional<byte[]> whole, long maxBytes) throws IOException {
        this.folder = folder;
        this.headline = headline;
        this.run = run;
        this.profile =
                ProfileFile.readJson(folder).orElseGet(() -> ProfileFile.toJson(run.profiler().profile(Sample.NONE)));
        this.journal =
                whole.isPresent()
                        ? EmbeddedJournal.whole(whole.get())
                        : new Excerpt(run, headline.findings(), profile, maxBytes).embed();
    }

    /** Returns the report of a run that has just ended, and is still in memory. */
    public static Report ofRecording(Path folder, Headline headline, Run run, Recording recording) throws IOException {
        if (recording.failure().isPresent()) { // the page shows as much as the file has
            return ofJournalFile(folder, headline, Recording.MAX_TEXT_BYTES);
        }
        return new Report(folder, headline, run, recording.compressed(), Recording.MAX_TEXT_BYTES);
    }

    /** Returns the report of the run that is stored in a folder. It shows at most {@code maxBytes} of the journal. */
    public static Report ofJournalFile(Path folder, Headline headline, long maxBytes) throws IOException {
        Path file = folder.resolve(Store.JOURNAL);
        Consumer<Journal> events = journal -> JournalFile.read(file, new CauseInferrer(journal));
        boolean fits = Files.size(file) <= maxBytes;
        Optional<byte[]> whole = fits ? Optional.of(EmbeddedJournal.compress(events)) : Optional.empty();
        return new Report(folder, headline, Run.ofJournal(events, headline.limitStop().isPresent()), whole, maxBytes);
    }

    /**
     * Writes the page into the run's folder, and returns its file.
     *
     * @param build the folder of the compiled bench, which keeps the page's template
     */
    public Path write(Optional<Path> build) throws IOException {
        String head = Json.write(head()).replace("<", "\\u003c"); // so that no text can end its script element
        String[] aroundJournal = PageTemplate.ofReport(build).split(Pattern.quote("{{journal}}"), 2);
        String beforeJournal = RunIdentity.insert(folder, aroundJournal[0].replace("{{head}}", head));
        Path file = folder.resolve(Store.REPORT);
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(beforeJournal.getBytes(StandardCharsets.UTF_8));
            out.write(Base64.getEncoder().encode(journal.gzip()));
            out.write(aroundJournal[1].getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    /** Returns the headline and what else the page cannot tell from the journal, by the names that its scripts use. */
    private Map<String, Object> head() throws IOException {
        Map<String, Object> head = new LinkedHashMap<>();
        head.put("title", headline.workload());
        head.put("ending", headline.ending().toString());
        long finalOperations = run.index.operations().stream().map(timed -> timed.event().op())
                .filter(op -> op.isInvoke() && op.isFinal()).count();
        head.put("facts", headline.facts(finalOperations).stream()
                .map(fact -> List.of(fact.name(), fact.value(), fact.missesLimit())).toList());
        head.put("stories", ExplanationFile.toMaps(headline.findings().problems()));
        head.put("remarks", headline.findings().remarksOnFirstError());
        head.put("why", ExplanationFile.readWhy(folder).orElse(null));
        head.put("pass", ExplanationFile.readPass(folder).map(ExplanationFile::toMap).orElse(null));
        head.put("steps", SuggestedCommands.after(folder, headline));

        head.put("leftOut", journal.leftOut());
        head.put("omitted", journal.omitted());

        head.put("spread", run.propagation().toMap());
        head.put("profile", profile);
        head.put("hasRates", headline.hasRates());
        head.put("faults", FaultSummary.shown(run.index));
        head.put("links", serverMessagesByLink(run.index));
        head.put("isStopped", headline.limitStop().isPresent());
        head.put("terms", TermLanes.of(run, headline.findings()).orElse(null));
        return head;
    }

    /** Returns how many messages each server has sent to each other server: by sender, and then by receiver. */
    private static Map<String, Map<String, Long>> serverMessagesByLink(RunIndex run) {
        return run.messages().stream().filter(LinkedMessage::isBetweenServers).collect(Collectors.groupingBy(
                LinkedMessage::src, Collectors.groupingBy(LinkedMessage::dest, Collectors.counting())));
    }
}
