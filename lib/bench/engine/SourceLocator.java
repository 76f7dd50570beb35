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
import bench.report.explain.Story;
import bench.report.explain.source.RecordedStacks;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.run.Simulator;

/** Finds the source lines behind the explanations of a simulated run, by a {@link StackReplay} of that run. */
public record SourceLocator(SimEngine engine, Request request) {

    /** Limits that keep a replay below a second. The wall clock must not decide what is printed. */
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
     * @param note why they have none, although this kind of program can have them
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
        return pointsIntoRun ? locate(stories, events, Optional.empty(), annotator -> annotator.annotate(stories))
                : Located.unchanged(stories);
    }

    /**
     * For the explanation of a broken run, if a node loops or floods the network. The loop of a script in this JVM or
     * of a Go program needs no replay, because the explanation names its line already.
     */
    Located locateBroken(Story story, NodeFailure broken, Consumer<Journal> events) {
        List<Story> stories = List.of(story);
        Optional<String> turn = Simulator.loopingTurn(broken);
        if (turn.isPresent() && !engine.sharesJvm(request) && !engine.programs().hasClockInside(request)) {
            return locate(stories, events, turn, annotator -> annotator.annotate(stories));
        }
        return turn.isPresent() || !isFlooded(events) ? Located.unchanged(stories)
                : locate(stories, events, turn, annotator -> List.of(story.withSource(annotator.busiestSender())));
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

    private Located locate(List<Story> stories, Consumer<Journal> events, Optional<String> loopingTurn,
                           Function<SourceAnnotator, List<Story>> annotation) {
        boolean isInJvm = engine.sharesJvm(request);
        Optional<LaunchSpec> preloaded = isInJvm ? Optional.empty() : engine.programs().preloadedLaunch(request);
        if (context().isDebugged() || preloaded.isPresent() && !StackHook.existsFor(preloaded.get())) {
            return Located.unchanged(stories);
        }
        StackReplay replay = new StackReplay(events, isInJvm ? MAX_EVENTS_IN_JVM : MAX_EVENTS_OF_PROCESSES,
                loopingTurn);
        RecordedStacks stacks = new RecordedStacks();
        Duration patience = loopingTurn.isPresent() ? LOOP_PATIENCE : context().patience();
        Predicate<NodeFactory> play = nodes -> replay.play(request.options(), new Player(nodes, patience), stacks);
        try {
            if (!(preloaded.isPresent() ? playWithHook(preloaded.get(), play)
                    : play.test(engine.player(request).nodes()))) {
                return without(stories, "the replay that records stacks differed from this run");
            }
        } catch (IOException | UncheckedIOException e) {
            return without(stories, "stacks could not be recorded: " + e.getMessage());
        }
        if (replay.isPartial()) {
            stacks.forgetThreads();
        }
        List<Story> annotated = annotation.apply(new SourceAnnotator(replay::events, stacks, sourceFiles()));
        return replay.isPartial() && annotated.equals(stories)
                ? without(stories, "only the start of a long run is replayed. maelstrom why shrinks it first")
                : new Located(annotated, Optional.empty());
    }

    private boolean playWithHook(LaunchSpec launch, Predicate<NodeFactory> play) throws IOException {
        try (StackHook hook = StackHook.open(launch, context(), engine.programs().builder().cache())) {
            boolean isSame = play.test(engine.programs().nodes(request, hook));
            if (isSame) {
                hook.report();
            }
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
