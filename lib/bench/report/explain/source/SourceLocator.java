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
import bench.report.explain.FindingText;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;
import bench.run.result.RunResult;

/** Finds the source lines behind the explanations of a simulated run, by a {@link StackReplay} of that run. */
public record SourceLocator(SimEngine engine, Request request) {

    /** The original run has shown that a node loops, so the replay stops it after this much processor time. */
    private static final Duration LOOP_PATIENCE = Duration.ofMillis(200);
    private static final String PARTIAL = "only a part of the run is replayed. Add --shrink to get a smaller run";
    private static final String DIFFERED = "the replay that records stacks differed from this run";

    /** Adds source lines and fields to the leading explanation of a run. A deadlock then takes the lead. */
    public Explanations locate(Explanations all, RunResult run) {
        if (all.problems().isEmpty()) {
            return all;
        }
        Explanation leading = all.problems().getFirst();
        Consumer<Journal> events = run.store().orElseThrow().recording()::replay;
        Located located;
        if (leading.finding().kind() == Kind.BREAKDOWN && run.failure().isPresent()) {
            located = locateBroken(leading, run.failure().get(), events);
        } else if (!leading.trace().steps().isEmpty() || leading.finding().kind() == Kind.DEAF_NODE) {
            located = locate(List.of(leading), events, Optional.empty(), annotator -> withDeadlock(annotator, leading));
        } else {
            return all;
        }
        Explanations result = new Explanations(
                Stream.concat(located.stories.stream(), all.ranked().stream().skip(1)).toList());
        boolean needsNote = run.failure().isEmpty() && leading.source().isEmpty();
        return needsNote ? result.and(Explanations.of(located.note.stream().toList())) : result;
    }

    /** Adds source lines and fields to the trace of a run that is not stored. */
    public Explanation annotate(Explanation traced, Consumer<Journal> events) {
        return traced.trace().steps().isEmpty() ? traced : locate(List.of(traced), events, Optional.empty(),
                annotator -> List.of(annotator.annotate(traced))).stories.getFirst();
    }

    private static List<Explanation> withDeadlock(SourceAnnotator annotator, Explanation leading) {
        Explanation annotated = annotator.annotate(leading);
        boolean isViolation = leading.finding().detail() instanceof ViolationDetail;
        return annotator.deadlock().filter(_ -> isViolation).map(line -> List.of(
                FindingText.of(Finding.of(Code.DEADLOCK).with(leading.finding().severity()).with("wait", line.text()))
                        .withSource(List.of(line)).with(annotated.trace()),
                leading.with(Trace.NONE))).orElse(List.of(annotated));
    }

    /** @param note why the explanations have no source lines */
    private record Located(List<Explanation> stories, Optional<Finding> note) {

        static Located unchanged(List<Explanation> stories) {
            return new Located(stories, Optional.empty());
        }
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
            return locate(stories, events, Optional.empty(), annotator -> List.of(annotator.annotate(story)));
        } else if (broken.kind().isRunaway() || broken.kind() == NodeFailure.Kind.OVERLOAD) {
            return locate(stories, events, Optional.of(broken),
                    annotator -> List.of(story.withSource(sourceOfTraffic(story, broken, annotator))));
        }
        NodeRuntime runtime = engine.runtime(request);
        if (broken.loopingTurn().isPresent() ? runtime instanceof Preloaded
                : !(runtime instanceof NodeRuntime.SharedJvm) && deafNodes(events).contains(broken.node())) {
            return locate(stories, events, Optional.of(broken), annotator -> List.of(annotator.annotate(story)));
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
        List<SourceExcerpt> ofExample = annotator.annotate(story).source().stream()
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
            return fromTextAlone(stories, events, annotation);
        }
        ReplayPlan plan = new ReplayPlan(events, stories.getFirst().trace().messages(),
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
        if (hasLines(annotated)) {
            return new Located(annotated, isSame && plan.coversTrace() ? Optional.empty()
                    : Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", isSame ? PARTIAL : DIFFERED)));
        }
        return without(stories, !isSame ? DIFFERED
                : !plan.coversTrace() ? PARTIAL
                : annotator.whyNoLines());
    }

    /** Without stacks, the source text still shows where requests are handled. */
    private Located fromTextAlone(List<Explanation> stories, Consumer<Journal> events,
                                  Function<SourceAnnotator, List<Explanation>> annotation) {
        ReplayPlan plan = new ReplayPlan(events, stories.getFirst().trace().messages(), Optional.empty(),
                CostModel.MANAGED);
        List<Explanation> annotated = annotation.apply(
                new SourceAnnotator(plan::events, new RecordedStacks(), SourceFiles.of(request.program(), context())));
        String reason = CostModel.of(engine, request) == CostModel.MANAGED ? "the nodes run as Java or .NET processes"
                : "stacks cannot be recorded for this kind of program (C, C++ and Rust need debug information)";
        return !hasLines(annotated) ? without(stories, reason)
                : new Located(annotated, Optional.of(Finding.of(Code.SOURCE_LINES_MISSING).with("reason", reason)));
    }

    private static boolean hasLines(List<Explanation> annotated) {
        return !annotated.getFirst().source().isEmpty()
                || annotated.getFirst().trace().steps().stream().anyMatch(step -> !step.fields().isEmpty());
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
