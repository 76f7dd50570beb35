import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

import bench.engine.replay.RecordedStacks;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.finding.NodeError.Type;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.node.stack.ThreadState;
import bench.node.stack.ThreadState.Kind;
import bench.node.stack.ThreadState.LockHolder;
import bench.program.Program;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.source.SourceAnnotator;
import bench.report.explain.source.SourceFiles;
import bench.report.explain.trace.Trace;
import bench.report.index.RunIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which lines an explanation points to, for given stacks and source text. */
class SourceAnnotatorTest {

    private final RecordedStacks stacks = new RecordedStacks();
    private final List<Event> events = new ArrayList<>();

    @TempDir private Path folder;
    private Path file;

    private void source(String name, String text) throws IOException {
        folder = folder.toRealPath();
        file = Files.writeString(folder.resolve(name), text);
    }

    private List<Frame> frames(int... lines) {
        return IntStream.of(lines).mapToObj(line -> new Frame(file.toString(), line)).toList();
    }

    /** A message that arrives, and that its sender writes in two pieces. */
    private void send(String src, String dest, String type, List<Frame> stack) {
        String body = "{\"type\":\"" + type + "\"}";
        long id = events.size() / 2;
        events.addAll(List.of(new Event.Send(id, src, dest, body), new Event.Recv(id, src, dest)));
        stacks.confirm(Set.of(id));
        var listener = stacks.listener(src);
        listener.wrote(
                "{\"src\": \"%s\", \"dest\": \"%s\", \"body\": %s}"
                        .formatted(src, dest, body)
                        .getBytes(StandardCharsets.UTF_8),
                stack,
                List.of());
        listener.wrote(new byte[] {'\n'}, List.of(), List.of());
    }

    /** The excerpts of an explanation whose decisive message is the first. */
    private List<SourceExcerpt> excerpts() {
        Finding finding = Finding.of(Code.FAILED_TEST).withEvidence(List.of(), List.of(0L));
        Consumer<Journal> replay = journal -> events.forEach(event -> journal.record(0, event));
        SourceFiles files = SourceFiles.of(new Program.Executable(file, List.of()), Contexts.in(folder));
        return new SourceAnnotator(replay, new RunIndex(replay, Journal.NOBODY), stacks, files)
                .chooseExcerpts(finding, List.of(), Trace.NONE);
    }

    private List<String> sentences() {
        return excerpts().stream().map(SourceExcerpt::text).toList();
    }

    @Test
    void theSenderIsTheInnermostOwnFrameThatNoOtherTypePasses() throws IOException {
        source("main.go", "code\n".repeat(30));
        Path library = Files.writeString(Files.createDirectory(folder.resolve("vendor")).resolve("node.go"), "code");
        send(
                "n0",
                "n1",
                "gossip",
                Stream.concat(Stream.of(new Frame(library.toString(), 1)), frames(3, 10, 20, 30).stream()).toList());
        send("n0", "c1", "read_ok", frames(3, 15, 30));
        send("n0", "c1", "error", frames(3, 10, 30));
        assertEquals(List.of("n0 sent \"gossip\" to n1 at main.go:10, reached from main.go:20."), sentences());
    }

    @Test
    void aRequestMayShareItsLineWithTheReplyInItsCallback() throws IOException {
        source("node.py", "code\n".repeat(30));
        send("n0", "lin-kv", "write", frames(3, 6, 15, 25));
        send("n0", "lin-kv", "read", frames(3, 6, 20, 30));
        send("n0", "c1", "add_ok", frames(3, 9, 15, 28));

        assertEquals(List.of("n0 sent \"write\" to lin-kv at node.py:15, reached from node.py:25."), sentences());
    }

    @Tag("real")
    @Test
    void anotherGoModuleIsALibrary() throws IOException {
        source("main.go", "code\n".repeat(30));
        Files.writeString(folder.resolve("go.mod"), "module node\nreplace wire => ./wire\n");
        Files.writeString(Files.createDirectory(folder.resolve("wire")).resolve("go.mod"), "module wire\n");
        Path library = Files.writeString(folder.resolve("wire/send.go"), "code");
        Path own = Files.writeString(Files.createDirectory(folder.resolve("peers")).resolve("tell.go"), "code");
        send("n0", "n1", "gossip", List.of(new Frame(library.toString(), 1), new Frame(own.toString(), 1)));
        assertEquals(List.of("n0 sent \"gossip\" to n1 at peers/tell.go:1."), sentences());
    }

    @Test
    void aListingIsSafeForATerminal() throws IOException {
        source("main.go", "\n".repeat(8) + "\tfor {\n\t\tsend(\"\u001b]0;title\")\n");
        send("n0", "n1", "gossip", frames(10));
        assertEquals(
                List.of("   9 | for {", "> 10 |     send(\"\\u001b]0;title\")"), excerpts().getFirst().numberedLines());
    }

    @Test
    void aMessageWithoutAStackGetsNoLineWhateverTheSourceSays() throws IOException {
        source("main.go", "n.Handle(\"sync\", func(m Message) error {\n  merge(m)\n})");
        send("n0", "n1", "sync", List.of());
        assertEquals(List.of(), sentences());
    }

    @Test
    void aMessageToNobodyIsTracedToItsSender() throws IOException {
        source("main.go", "code\n".repeat(30));
        send("n0", "n1", "gossip", frames(3, 10));
        send("n0", "c1", "read_ok", frames(3, 15));
        stacks.listener("n0")
                .wrote(
                        "{\"src\":\"n0\",\"dest\":\"n7\",\"body\":{}}\n".getBytes(StandardCharsets.UTF_8),
                        frames(3, 20),
                        List.of());
        events.add(new Event.NodeChange("n0", Event.State.DEAF, Type.UNKNOWN_DEST.with("n7").toString()));
        assertEquals("n0 printed the line that Maelstrom does not accept at main.go:20.", sentences().getFirst());
    }

    @Test
    void threadsThatWaitAtOneLineAreCountedAndIdleOnesAreNot() throws IOException {
        source("main.go", "code\n".repeat(30));
        send("c1", "n0", "read", List.of());
        ThreadState waiter =
                new ThreadState(
                        Kind.LOCK,
                        frames(7),
                        Optional.of(new LockHolder(frames(7), List.of(), LockHolder.Status.ENDED)),
                        Cause.UNKNOWN);
        stacks.listener("n0").threadsAtEnd(List.of(new ThreadState(Kind.TAKE, frames(20)), waiter, waiter));
        assertEquals(
                List.of(
                        "At the end, 2 goroutines of n0 wait at main.go:7 for a lock that was locked there by a "
                                + "goroutine that has ended."),
                sentences());
    }

    @Test
    void aFullChannelCountsOnlyOnANodeThatHasFallenSilent() throws IOException {
        source("main.go", "code\n".repeat(30));
        send("n0", "n1", "gossip", List.of());
        stacks.listener("n0").threadsAtEnd(List.of(new ThreadState(Kind.PUT, frames(7))));
        stacks.listener("n1").threadsAtEnd(List.of(new ThreadState(Kind.PUT, frames(7))));
        assertEquals(List.of("At the end, 1 goroutine of n1 waits at main.go:7 to send on a channel."), sentences());
    }
}
