import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the helper tells its host. The simulator draws a trace from these calls. */
@Tag("quick")
class HostTest {

    private record Ping() {}

    private final List<String> calls = new ArrayList<>();
    private Collection<?> handlers = List.of();

    /** Notes the calls about tasks, and names each task after the time at which it is due. */
    private final class Recorder implements Maelstrom.Host {
        private final Maelstrom.Host world = Maelstrom.HOST.get();
        private Object current = "init";

        @Override
        public String receive(long deadlineNanos) {
            return world.receive(deadlineNanos);
        }

        @Override
        public void send(String line) {
            world.send(line);
        }

        @Override
        public long nanoTime() {
            return world.nanoTime();
        }

        @Override
        public void log(String line) {
            world.log(line);
        }

        @Override
        public void log(Throwable failure) {
            world.log(failure);
        }

        @Override
        public Path disk() {
            return Path.of("disk");
        }

        @Override
        public Object currentTask() {
            return current;
        }

        @Override
        public Object newTask(long dueNanos) {
            return "@" + TimeUnit.NANOSECONDS.toMillis(dueNanos);
        }

        @Override
        public void runs(Object task) {
            current = task;
            calls.add("runs " + task);
        }

        @Override
        public void cancels(Object task) {
            calls.add("cancels " + task);
        }

        @Override
        public void waits(String method, Object... details) {
            calls.add("waits in " + method + " " + List.of(details));
        }

        @Override
        public void fails(String work, Throwable failure, Integer errorCode, long waitedMillis) {
            calls.add("fails with %s after %d ms".formatted(errorCode, waitedMillis));
        }

        @Override
        public void inspect(Collection<?> all) {
            handlers = all;
        }
    }

    private HandHeldNode start(Maelstrom.Setup setup) {
        return HandHeldNode.running(
                        () -> {
                            ScopedValue.where(Maelstrom.HOST, new Recorder()).run(() -> Maelstrom.serve(setup));
                            return null;
                        })
                .initialized();
    }

    @Test
    void aTaskRunsWaitsAndGoesOnAfterItsTimeout() {
        start(node -> node.after(10, () -> node.rpc("n1", new Ping(), Ping.class, 50))).pass(100);
        assertEquals(
                List.of("runs @10", "waits in rpc [n1]", "runs @60", "runs @10", "fails with 0 after 50 ms"), calls);
    }

    @Test
    void anExceptionOfTheScriptHasNoErrorCode() {
        start(node -> node.after(10, () -> List.of().getFirst())).pass(100);
        assertEquals(List.of("runs @10", "fails with null after 0 ms"), calls);
    }

    @Test
    void anErrorOfRpcKeepsItsCodeInsideAnotherException() {
        HandHeldNode node =
                start(n ->
                        n.after(
                                10,
                                () -> {
                                    try {
                                        n.rpc("n1", new Ping(), Ping.class, 50);
                                    } catch (Maelstrom.RpcError e) {
                                        throw new IllegalStateException(e);
                                    }
                                }));
        node.pass(100);
        assertEquals("fails with 0 after 50 ms", calls.getLast());
        assertTrue(node.logged().startsWith("[uncaught-error 0 50] "), node.logged());
    }

    @Test
    void onlyTheFirstCancelOfATimerThatIsStillDueCounts() {
        start(
                        node -> {
                            List<Maelstrom.Timer> timers =
                                    List.of(
                                            node.after(10, () -> {}),
                                            node.after(200, () -> {}),
                                            node.every(300, () -> {}));
                            node.after(
                                    100,
                                    () ->
                                            Stream.concat(timers.stream(), timers.stream())
                                                    .forEach(Maelstrom.Timer::cancel));
                        })
                .pass(150);
        assertEquals(List.of("runs @10", "runs @100", "cancels @200", "cancels @300"), calls);
    }

    @Test
    void theHostSeesTheHandlersOfInitAndOfTheScript() {
        start(node -> node.on(Ping.class, ping -> ping));
        assertEquals(2, handlers.size());
    }

    @Test
    void theDiskIsThatOfTheHost() {
        start(node -> calls.add(node.disk().toString()));
        assertEquals(List.of("disk"), calls);
    }

    @Test
    void unlessTheHostKnowsBetterALineHasJustArrived() {
        HandHeldNode node = start(n -> n.on(Ping.class, ping -> ping));
        node.pass(10_000);
        node.receive("c1", "{'type': 'ping', 'msg_id': 1}");
        assertEquals(List.of("c1 {'type': 'ping', 'in_reply_to': 1}"), node.sent());
    }
}
