import module java.base;

/** A copy of the example of a queue, whose workload has sessions. Tests edit its correct node, or its workload. */
record QueueSystem(Path folder) {

    /** Writes {@code QueueWorkload.java} and {@code queue.java}. */
    static QueueSystem in(Path folder) throws IOException {
        Path lib = Shell.home().resolve("lib");
        Map<String, String> originals =
                Map.of("QueueWorkload.java", "QueueWorkload.java", "queue.java", "queue_fixed.java");
        for (Map.Entry<String, String> file : originals.entrySet()) {
            String source = Files.readString(lib.resolve("examples/queue").resolve(file.getValue()));
            Files.writeString(folder.resolve(file.getKey()), source.replace("../../", lib + "/"));
        }
        return new QueueSystem(folder);
    }

    QueueSystem editWorkload(String old, String now) throws IOException {
        new SumSystem(folder).edit("QueueWorkload.java", old, now);
        return this;
    }

    QueueSystem editNode(String old, String now) throws IOException {
        new SumSystem(folder).edit("queue.java", old, now);
        return this;
    }

    /** Makes the node forget a job whose claim expires. */
    QueueSystem withBug() throws IOException {
        return editNode("ready.addFirst(job);", "");
    }

    /** Lets the node refuse each request of a handler, such as {@code AckOk ack(Ack request)}, under a condition. */
    QueueSystem refusing(String handler, String condition, String code) throws IOException {
        String refusal = "if (%s) throw new Maelstrom.RpcError(Maelstrom.Code.%s, \"no\");".formatted(condition, code);
        return editNode(handler + " {", handler + " {" + refusal);
    }

    /** Runs a short test on two nodes, with these further options. */
    JsonResult test(String options) {
        return run("test -w QueueWorkload.java --bin queue.java --node-count 2 --time-limit 8 --rate 10 " + options);
    }

    /** Runs a command, whose arguments have no spaces. */
    JsonResult run(String command) {
        return JsonResult.run(folder, command.split(" "));
    }

    JsonResult replay(Path scenario) {
        return run("test --bin queue.java --scenario " + scenario);
    }

    Path rememberedScenario() throws IOException {
        return new SumSystem(folder).rememberedScenario();
    }
}
