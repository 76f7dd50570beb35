package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.base.os.ShutdownHook;
import bench.engine.Engine.Request;
import bench.history.Journal;
import bench.history.Recording;
import bench.net.ReplyLinker;
import bench.node.NodeDisks;
import bench.run.monitor.MessageLimitAlert;
import bench.run.result.RunResult;
import bench.run.storage.LogLimit;
import bench.run.storage.NodeLogs;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;
import bench.run.storage.TestVerdict;

/** Records and checks a run of the embedded bench. The engine decides how the nodes run. */
record EmbeddedRun(Context context, Engine engine, Request request) {

    /** Runs the nodes until the test ends. */
    interface Runner {
        RunResult run(Function<String, Path> disks, Journal journal);
    }

    RunResult run(Path folder, Journal observer, Runner runner) throws IOException {
        Store store = Store.create(folder, request.options().workloadLabel());
        request.options().build().ifPresent(build -> store.copyWorkload(build.sources()));
        if (request.has(RunFlag.DISPOSABLE)) {
            store.markDisposable();
        }
        request.writeTo(store, engine);
        RunResult run;
        try (ShutdownHook _ = ShutdownHook.onSignal(() -> TestVerdict.INTERRUPTED.writeTo(store));
                Recording recording = store.recording();
                MessageLimitAlert limit = new MessageLimitAlert(request.options(), context.activities())) {
            try (NodeLogs logs = new NodeLogs(store);
                    NodeDisks disks = NodeDisks.keptIn(store.folder(), store::note)) {
                Journal all = Journal.all(List.of(new ReplyLinker(recording), logs, limit, observer));
                run = runner.run(disks::of, new LogLimit(all, context.limits().logMegabytes()));
            }
            try (ShutdownHook _ = ShutdownHook.of(recording::close); // a run with a history has its whole journal
                    var _ = context.activities().begin("checking the history")) {
                BackgroundTask<?> files = BackgroundTask.start(() -> {
                    store.writeHistory(run.history());
                    return store;
                });
                run.checked();
                files.await();
            }
        } catch (CancellationException e) {
            TestVerdict.INTERRUPTED.writeTo(store);
            if (store.trouble().isEmpty()) {
                OwnedRun.writeManifest(store.folder());
            }
            throw e;
        }
        return run.storedIn(store);
    }
}
