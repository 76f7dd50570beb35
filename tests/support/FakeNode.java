import module java.base;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.EventLoop.Clock;
import bench.net.Exit;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.net.nemesis.WallClocks;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.Testbed;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node that is a few lines of a test, in virtual time: neither a process nor a script. It handles what every node
 * must do, and the test adds the rest.
 *
 * <pre>{@code FakeNode.run("-w echo --node-count 1 --time-limit 5", () -> (node, message) -> node.reply(message,
 * "echo_ok")); }</pre>
 */
final class FakeNode implements Node {

    static final JsonMapper JSON = JsonMapper.shared();

    /** How the node handles a message other than {@code init} and {@code topology}. */
    @FunctionalInterface
    interface Behaviour {
        void on(FakeNode node, ObjectNode message);
    }

    private final String id;
    private final Output output;
    private final Behaviour behaviour;
    private Optional<Exit> exit = Optional.empty();

    private FakeNode(String id, Output output, Behaviour behaviour) {
        this.id = id;
        this.output = output;
        this.behaviour = behaviour;
    }

    /** Runs a test with Maelstrom's options; each node gets a behaviour of its own. */
    static Scripts.Run run(String options, Supplier<Behaviour> behaviours) {
        return run(options, Journal.NOBODY, behaviours);
    }

    static Scripts.Run run(String options, Journal journal, Supplier<Behaviour> behaviours) {
        return run(options, 1, journal, behaviours);
    }

    static Scripts.Run run(String options, long seed, Journal journal, Supplier<Behaviour> behaviours) {
        return run(Scripts.parse(List.of(options.split(" ")), seed), journal, behaviours);
    }

    static Scripts.Run run(TestOptions parsed, Journal journal, Supplier<Behaviour> behaviours) {
        EventLoop loop = new EventLoop(new Clock.Virtual());
        Node.Launcher launcher = (id, output) -> new FakeNode(id, output, behaviours.get());
        Testbed bed = new Testbed(parsed, loop, launcher, new WallClocks(), EarlyStops.NONE, journal);
        RunResult outcome = new TestRun(bed, TestRun.Observer.NOBODY).run();
        return new Scripts.Run(outcome, outcome.checkers().get());
    }

    /** A node that answers each request with a fixed body, such as {@code {'type': 'read_ok'}} for a read. */
    static Supplier<Behaviour> answering(String body) {
        return () -> (node, message) -> node.reply(message, body);
    }

    static String type(ObjectNode message) {
        return message.path("body").path("type").asString();
    }

    String id() {
        return id;
    }

    /** Prints any line. */
    void print(String line) {
        output.hear(StdoutLine.parse(line));
    }

    /** Sends a body that is written with single quotes. */
    void send(String dest, String body) {
        ObjectNode message = JSON.createObjectNode().put("src", id).put("dest", dest);
        output.hear(StdoutLine.parse(message.set("body", JSON.readTree(body.replace('\'', '"'))).toString()));
    }

    /** Answers a request; the body is written with single quotes and without {@code in_reply_to}. */
    void reply(ObjectNode request, String body) {
        JsonNode msgId = request.path("body").path("msg_id");
        send(request.get("src").asString(), body.replaceFirst("}$", ", 'in_reply_to': " + msgId + "}"));
    }

    @Override
    public void receive(Message delivered) {
        ObjectNode message = (ObjectNode) JSON.readTree(delivered.line());
        switch (type(message)) {
            case "init" -> reply(message, "{'type': 'init_ok'}");
            case "topology" -> reply(message, "{'type': 'topology_ok'}");
            default -> { }
        }
        behaviour.on(this, message);
    }

    @Override
    public void kill() {
    }

    @Override
    public void pause() {
    }

    @Override
    public void resume() {
    }

    /** Ends by itself. */
    void crash(int status) {
        exit = Optional.of(new Exit(0, status, true, Optional.empty()));
    }

    @Override
    public Optional<Exit> exit() {
        return exit;
    }
}
