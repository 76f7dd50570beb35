package bench.report.explain.source;

import module java.base;
import bench.base.Context;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.SimEngine;
import bench.engine.replay.RecordedStacks;
import bench.engine.replay.ReplayPlan;
import bench.engine.replay.StackReplay;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.Player;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.history.Event;
import bench.history.Journal;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.external.ExternalSimNode;
import bench.node.preload.hook.StackHook;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.log.CrashExplainer;
import bench.run.result.RunResult;

/** Finds the source lines behind the explanations of a simulated run, by a {@link StackReplay} of that run. */
public record SourceLocator(SimEngine engine, Request request) {

    /** The original run has shown that a node loops, so the replay stops it after this much processor time. */
    private static final Duration LOOP_PATIENCE = Duration.ofMillis(200);
    private static final String DIFFERED = "the replay that records stacks differed from this run";

    /** Adds source lines to those explanations of a run that need a replay for them. */
    public Explanations locate(Explanations all, RunResult run) {
        Set<Kind> kinds = run.failure().isPresent() ? Set.of(Kind.BREAKDOWN)
                : Set.of(Kind.DEAF_NODE, Kind.HANG, Kind.VIOLATION);
        List<Explanation> wanted = all.problems().stream().filter(each -> kinds.contains(each.finding().kind()))
                .toList();
        if (wanted.isEmpty()) {
            return all;
        }
        Consumer<Journal> events = run.store().orElseThrow().recording()::replay;
        Located located = run.failure().isPresent() ? locateBroken(wanted.getFirst(), run.failure().get(), events)
                : locate(wanted, events);
        Explanations result = new Explanations(all.ranked().stream()
                .map(each -> wanted.contains(each) ? located.stories.get(wanted.indexOf(each)) : each).toList());
        boolean needsNote = run.failure().isEmpty() && all.problems().getFirst().source().isEmpty();
        return needsNote ? result.and(Explanations.of(located.note.stream().toList())) : result;
    }

    /** @param note why the explanations have no source lines */
    private record Located(List<Explanation> stories, Optional<Finding> note) {

        static Located unchanged(List<Explanation> stories) {
            return new Located(stories, Optional.empty());
        }
    }

    /** For the explanations of a run that came to its end. */
    private Located locate(List<Explanation> stories, Consumer<Journal> events) {
        boolean pointsIntoRun = stories.stream()
                .anyMatch(story -> !story.finding().operations().isEmpty() || !story.finding().messages().isEmpty());
        if (!pointsIntoRun && deafNodes(events).isEmpty()) {
            return Located.unchanged(stories);
        }
        return locate(stories, events, Optional.empty(), annotator -> annotator.annotate(stories));
    }

    /**
     * For the explanation of a broken run, if a node has crashed, is deaf, loops, or floods the network. The loop of a
     * script in this JVM or of a Go program needs no replay, because the explanation names its line already.
     */
    private Located locateBroken(Explanation story, NodeFailure broken, Consumer<Journal> events) {
        List<Explanation> stories = List.of(story);
        List<SourceExcerpt> crash = SourceAnnotator.ofLoggedStack(CrashExplainer.loggedStack(story, broken),
                SourceFiles.of(request.program(), context()));
        if (!crash.isEmpty()) {
            return Located.unchanged(List.of(story.withSource(crash)));
        } else if (CrashExplainer.hasExited(broken)) { // without a stack trace, as after Go's log.Fatal
            return locate(stories, events);
        } else if (broken.kind().isRunaway() || broken.kind() == NodeFailure.Kind.OVERLOAD) {
            return locate(stories, events, Optional.of(broken),
                    annotator -> List.of(story.withSource(sourceOfTraffic(story, broken, annotator))));
        }
        NodeRuntime runtime = engine.runtime(request);
        if (broken.loopingTurn().isPresent() ? runtime instanceof Preloaded
                : !(runtime instanceof NodeRuntime.SharedJvm) && deafNodes(events).contains(broken.node())) {
            return locate(stories, events, Optional.of(broken), annotator -> annotator.annotate(stories));
        }
        return Located.unchanged(stories);
    }

    private static Set<String> deafNodes(Consumer<Journal> events) {
        Set<String> deaf = new HashSet<>();
        events.accept((_, event) -> {
            if (event instanceof Event.NodeChange change && change.state() == Event.State.DEAF) {
                deaf.add(change.node());
            }
        });
        return deaf;
    }

    /** The excerpt for a single message also names the caller, which for a timer is often where it was started. */
    private static List<SourceExcerpt> sourceOfTraffic(Explanation story, NodeFailure broken,
                                                       SourceAnnotator annotator) {
        List<SourceExcerpt> busiest = annotator.busiestSender();
        List<SourceExcerpt> ofExample = annotator.annotate(List.of(story)).getFirst().source().stream()
                .filter(excerpt -> broken.kind().isRunaway() && !excerpt.messages().isEmpty()).toList();
        return (broken.kind() == NodeFailure.Kind.TIMER_LEAK ? Stream.of(ofExample, busiest)
                : Stream.of(busiest, ofExample)).flatMap(List::stream).limit(1).toList();
    }

    private Located locate(List<Explanation> stories, Consumer<Journal> events, Optional<NodeFailure> broken,
                           Function<SourceAnnotator, List<Explanation>> annotation) {
        NodeRuntime runtime = engine.runtime(request);
        if (context().isDebugged()) {
            return Located.unchanged(stories);
        } else if (runtime instanceof Preloaded process && !StackHook.existsFor(process.launch())) {
            return without(stories, request.usesHelper() ? "the nodes of this JBang script run as Java processes"
                    : "stacks cannot be recorded for this kind of program (C, C++ and Rust need debug information)");
        }
        ReplayPlan plan = new ReplayPlan(events, stories.stream().map(Explanation::finding).toList(),
                broken.map(NodeFailure::node), CostModel.of(engine, request));
        Optional<String> loopingTurn = broken.flatMap(NodeFailure::loopingTurn);
        RecordedStacks stacks = new RecordedStacks();
        Duration patience = loopingTurn.isPresent() ? LOOP_PATIENCE : context().patience();
        Predicate<NodeFactory> play = nodes ->
                StackReplay.play(plan, request.options(), new Player(nodes, patience), stacks, loopingTurn);
        boolean isSame;
        try {
            isSame = runtime instanceof Preloaded process ? playWithHook(process, play)
                    : play.test(engine.player(request).nodes());
        } catch (IOException | UncheckedIOException e) {
            return without(stories, "stacks could not be recorded: " + e.getMessage());
        }
        SourceAnnotator annotator = new SourceAnnotator(plan::events, stacks,
                SourceFiles.of(request.program(), context()));
        List<Explanation> annotated = annotation.apply(annotator);
        if (!annotated.equals(stories)) {
            return new Located(annotated, isSame ? Optional.empty()
                    : Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", DIFFERED)));
        }
        return without(stories, !isSame ? DIFFERED
                : plan.isPartial() ? "only the start of a long run is replayed. Add --shrink to get a short run"
                : annotator.whyNoLines());
    }

    private boolean playWithHook(Preloaded process, Predicate<NodeFactory> play) throws IOException {
        try (StackHook hook = StackHook.open(process.launch(), context(), engine.programs().builder().cache())) {
            boolean isSame = play.test(
                    ExternalSimNode.preloaded(process.launch(), process.library(), Optional.of(hook)));
            hook.report();
            return isSame;
        }
    }

    private static Located without(List<Explanation> stories, String reason) {
        return new Located(stories, Optional.of(Finding.of(Code.NO_SOURCE_LINES).with("reason", reason)));
    }

    private Context context() {
        return engine.context();
    }
}
