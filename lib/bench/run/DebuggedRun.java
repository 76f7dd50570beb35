package bench.run;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.Node;
import bench.node.LaunchSpec;
import bench.node.live.ProcessNode;

/** A test of processes at which somebody looks with a debugger, and which may therefore stand still at any time. */
public final class DebuggedRun {

    private DebuggedRun() {
    }

    /** The same as {@link TestRun#live}, but nothing times out, and what a debugger says on stdout is no message. */
    public static TestRun of(TestOptions options, LaunchSpec launch, Function<String, Path> disks, Journal journal,
                             TestRun.Observer observer) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        BiConsumer<String, String> log = (node, line) -> journal.record(loop.now(), new Event.Log(node, line));
        Node.Launcher launcher = ProcessNode.launcher(loop, launch, disks, log);
        return new TestRun(options, loop, (id, output) -> launcher.launch(id, line -> {
            if (line.mistake() == null || line.text().startsWith("{")) {
                output.hear(line);
            } else {
                log.accept(id, line.text());
            }
        }), false, journal, observer).withoutTimeouts();
    }
}
