package bench.report.finding;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.history.Event;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.Story;
import bench.report.explain.log.LoggedMistake;
import bench.report.explain.log.LoggedMistakes;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Finding.Severity;
import bench.run.TestOptions;

/** Explains the exceptions in the nodes' logs, each with the source line that its stack trace names. */
public record ExceptionExplainer(TestOptions test, Run run, Supplier<SourceFiles> sources) {

    public List<Incident> explain(LoggedMistakes log) {
        return log.all().stream().map(this::explain).toList();
    }

    private Incident explain(LoggedMistake mistake) {
        List<SourceExcerpt> source = SourceAnnotator.ofLoggedStack(mistake.stack(), sources.get());
        String place = source.stream().map(line -> " at " + line.file() + ":" + line.line()).findFirst().orElse("");
        List<String> text = new ArrayList<>(List.of(mistake.describe()));
        text.addAll(mistake.details());
        if (mistake.kind() == LoggedMistake.Kind.MISUSE) { // it is in the code from the start, so it leads
            return new Incident(0, new Finding(Kind.MISUSE, Severity.WARNING, "a mistake" + place,
                    new Story(text, List.of(), List.of()).withSource(source)));
        }
        long clientMillis = test.newWorkload().timeoutMillis();
        boolean outlastsClient = mistake.timeout().toMillis() >= clientMillis;
        if (outlastsClient) {
            text.addFirst(("The rpc%s waited %d ms, but clients give up after %d ms. Pass a shorter timeout: "
                    + "node.rpc(to, request, type, %d).")
                    .formatted(place, mistake.timeout().toMillis(), clientMillis, clientMillis / 2));
        }
        if (mistake.endedThread()) {
            text.add("A thread of %s died of it%s.".formatted(mistake.firstNode(), place));
        }
        if (mistake.count() > 1) {
            text.add("It happened %s.".formatted(Nouns.times(mistake.count())));
        }
        lateSetup(mistake).ifPresent(text::add);
        boolean isExcused = mistake.kind() == LoggedMistake.Kind.UNCAUGHT_TIMEOUT
                && run.history.ops().stream().anyMatch(op -> !op.isClient());
        Finding finding = new Finding(Kind.EXCEPTION, isExcused ? Severity.NOTE : Severity.WARNING,
                (mistake.kind() == LoggedMistake.Kind.UNHANDLED ? "an unhandled message" : "an exception") + place,
                new Story(text, LoggedMistakes.cause(mistake.describe()).stream().toList(), List.of())
                        .withSource(source));
        return new Incident(mistake.nanos(), finding, outlastsClient);
    }

    /** Says that the mistake came before a set-up request, such as {@code topology}, that stress had held back. */
    private Optional<String> lateSetup(LoggedMistake mistake) {
        return Optional.ofNullable(test.newWorkload().setup()).filter(_ -> test.stress())
                .map(setup -> setup.path("type").asString())
                .flatMap(type -> firstRequest(mistake.firstNode(), type).filter(sent -> sent > mistake.nanos())
                        .map(sent -> ("That was at %s, before the %s came at %s. This run sent it late on purpose, as "
                                + "upstream Maelstrom does while it waits for a slow node.")
                                .formatted(Times.seconds(mistake.nanos()), type, Times.seconds(sent))));
    }

    private Optional<Long> firstRequest(String node, String type) {
        List<Long> found = new ArrayList<>();
        run.replay((nanos, event) -> {
            if (found.isEmpty() && event instanceof Event.Send send && Message.isClient(send.src())
                    && send.dest().equals(node) && Json.tree(send.body()).path("type").asString("").equals(type)) {
                found.add(nanos);
            }
        });
        return found.stream().findFirst();
    }
}
