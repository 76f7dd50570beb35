package bench.engine;

import module java.base;
import bench.base.Context;
import bench.engine.Engine.Request;
import bench.engine.Engines.SimEngine;
import bench.engine.sim.Player;
import bench.engine.sim.StackReplay;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.node.LaunchSpec;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.preload.hook.StackHook;
import bench.program.Program;
import bench.program.java.Sources;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.Story;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.source.ClientEvents;
import bench.report.explain.source.RecordedStacks;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.run.Simulator;

/** Finds the source lines behind the explanations of a simulated run, by a {@link StackReplay} of that run. */
public record SourceLocator(SimEngine engine, Request request) {

    /** A run is replayed to its end if that is estimated to take no longer. The wall clock must not decide. */
    private static final int MAX_MILLIS_OF_WHOLE_RUN = 1_000;
    private static final int MAX_MILLIS_IF_STUCK = 3_000;
    /** Recording its stack makes a message cost this many times as much. */
    private static final int STACK_FACTOR = 3;

    /** Of any other run, only the start is replayed: until this many events after its last decisive message. */
    private static final int FURTHER_EVENTS = 300;
    /** These limits keep that near a second. */
    private static final int MAX_EVENTS_IN_JVM = 10_000;
    private static final int MAX_EVENTS_OF_PROCESSES = 5_000;

    /** A flood has this many server messages beyond 30 per operation, which is the highest limit of any level. */
    private static final int FLOOD_MESSAGES = 1_000;
    private static final int MESSAGES_PER_CLIENT_MESSAGE = 15;

    /** The original run has shown that a node loops, so the replay stops it after this much processor time. */
    private static final Duration LOOP_PATIENCE = Duration.ofMillis(200);

    /**
     * Explanations with their source lines.
     *
     * @param note why they have none
     */
    public record Located(List<Story> stories, Optional<String> note) {

        static Located unchanged(List<Story> stories) {
            return new Located(stories, Optional.empty());
        }
    }

    /** For the explanations of a run that came to its end. */
    public Located locate(List<Story> stories, Consumer<Journal> events) {
        boolean pointsIntoRun = stories.stream()
                .anyMatch(story -> !story.operations().isEmpty() || !story.clues().messages().isEmpty());
        if (!pointsIntoRun) {
            return Located.unchanged(stories);
        }
        return locate(stories, events, eventsToReplay(stories, events), Optional.empty(),
                annotator -> annotator.annotate(stories));
    }

    /** Only the end of a run shows where a node is stuck, which is worth a longer wait. */
    private int eventsToReplay(List<Story> stories, Consumer<Journal> events) {
        RunExtent run = new RunExtent(stories.stream().flatMap(story -> story.clues().messages().stream())
                .collect(Collectors.toSet()));
        events.accept(run);
        double millis = CostModel.of(engine, request).millis(request.options(), STACK_FACTOR * run.messages());
        return millis <= (run.mayBeStuck() ? MAX_MILLIS_IF_STUCK : MAX_MILLIS_OF_WHOLE_RUN) ? run.events()
                : Math.min(run.eventsUntilDecisive() + FURTHER_EVENTS, eventsOfStart());
    }

    /**
     * For the explanation of a broken run, if a node has crashed, is deaf, loops, or floods the network. The loop of a
     * script in this JVM or of a Go program needs no replay, because the explanation names its line already.
     */
    Located locateBroken(Story story, NodeFailure broken, Consumer<Journal> events) {
        List<Story> stories = List.of(story);
        List<SourceExcerpt> crash = SourceAnnotator.ofLoggedStack(CrashExplainer.loggedStack(story, broken),
                sourceFiles());
        if (!crash.isEmpty()) {
            return Located.unchanged(List.of(story.withSource(crash)));
        }
        Optional<String> turn = Simulator.loopingTurn(broken);
        if (!engine.sharesJvm(request) && (turn.isPresent() ? !engine.programs().hasClockInside(request)
                : isDeaf(broken.node(), events))) {
            return locate(stories, events, eventsOfStart(), turn, annotator -> annotator.annotate(stories));
        }
        return turn.isPresent() || !isFlooded(events) ? Located.unchanged(stories)
                : locate(stories, events, eventsOfStart(), turn,
                        annotator -> List.of(story.withSource(annotator.busiestSender())));
    }

    private static boolean isDeaf(String node, Consumer<Journal> events) {
        Set<String> deaf = new HashSet<>();
        events.accept((_, event) -> {
            if (event instanceof Event.NodeChange change && change.state() == Event.State.DEAF) {
                deaf.add(change.node());
            }
        });
        return deaf.contains(node);
    }

    private static boolean isFlooded(Consumer<Journal> events) {
        LongAdder excess = new LongAdder();
        events.accept((_, event) -> {
            if (event instanceof Event.Send send) {
                excess.add(Message.isBetweenServers(send.src(), send.dest()) ? 1 : -MESSAGES_PER_CLIENT_MESSAGE);
            }
        });
        return excess.sum() > FLOOD_MESSAGES;
    }

    private Located locate(List<Story> stories, Consumer<Journal> events, int maxEvents, Optional<String> loopingTurn,
                           Function<SourceAnnotator, List<Story>> annotation) {
        boolean isInJvm = engine.sharesJvm(request);
        Optional<LaunchSpec> preloaded = isInJvm ? Optional.empty() : engine.programs().preloadedLaunch(request);
        if (context().isDebugged()) {
            return Located.unchanged(stories);
        } else if (preloaded.isPresent() && !StackHook.existsFor(preloaded.get())) {
            return without(stories, "stacks cannot be recorded for this kind of program (C, C++ and Rust need "
                    + "debug information)");
        }
        StackReplay replay = new StackReplay(events, maxEvents, loopingTurn);
        RecordedStacks stacks = new RecordedStacks();
        Duration patience = loopingTurn.isPresent() ? LOOP_PATIENCE : context().patience();
        Predicate<NodeFactory> play = nodes -> replay.play(request.options(), new Player(nodes, patience), stacks);
        boolean isSame;
        try {
            isSame = preloaded.isPresent() ? playWithHook(preloaded.get(), play)
                    : play.test(engine.player(request).nodes());
        } catch (IOException | UncheckedIOException e) {
            return without(stories, "stacks could not be recorded: " + e.getMessage());
        }
        if (!isSame || replay.isPartial()) {
            stacks.forgetThreads();
        }
        Set<Integer> operations = stories.stream().flatMap(story -> story.operations().stream())
                .collect(Collectors.toSet());
        SourceAnnotator annotator = new SourceAnnotator(journal -> {
            replay.events(journal);
            if (replay.isPartial()) {
                events.accept(new ClientEvents(operations, replay.endNanos(), journal));
            }
        }, stacks, sourceFiles());
        List<Story> annotated = annotation.apply(annotator);
        if (!annotated.equals(stories)) {
            return new Located(annotated, Optional.empty());
        }
        return without(stories, !isSame ? "the replay that records stacks differed from this run"
                : replay.isPartial() ? "only the start of a long run is replayed. Add --shrink to get a short run"
                : annotator.whyNoLines());
    }

    private int eventsOfStart() {
        return engine.sharesJvm(request) ? MAX_EVENTS_IN_JVM : MAX_EVENTS_OF_PROCESSES;
    }

    private boolean playWithHook(LaunchSpec launch, Predicate<NodeFactory> play) throws IOException {
        try (StackHook hook = StackHook.open(launch, context(), engine.programs().builder().cache())) {
            boolean isSame = play.test(engine.programs().nodes(request, hook));
            hook.report();
            return isSame;
        }
    }

    private static Located without(List<Story> stories, String reason) {
        return new Located(stories, Optional.of("No source lines are shown, because " + reason + "."));
    }

    private SourceFiles sourceFiles() {
        Program program = request.program();
        return new SourceFiles(program instanceof Program.JavaFile ? Sources.mentionedBy(program.file(), context())
                : program.files(), context().absoluteFolder());
    }

    private Context context() {
        return engine.programs().builder().context();
    }
}
