import module java.base;

/** A small workload file with a correct node, which tests edit to make mistakes in either. */
record SumSystem(Path folder) {

    static final String WORKLOAD =
            """
            import module java.base;
            import bench.spec.WorkloadSpec;
            class SumWorkload implements WorkloadSpec {
                record Add(long amount) {}
                record AddOk() {}
                record Read() {}
                record ReadOk(long sum) {}
                public Record request(Client client) {
                    return new Add(client.number());
                }
                public List<Record> finalRequests() { return List.of(new Read()); }
                public void check(List<Call> calls, List<Call> finals) {
                    long sum = calls.stream().filter(call -> call.outcome() == Outcome.OK)
                            .mapToLong(call -> ((Add) call.request()).amount()).sum();
                    for (Call read : finals) {
                        require(read.reply(ReadOk.class).sum() == sum, "The sum is not " + sum, List.of(read));
                    }
                }
            }
            """;

    /** It is correct without faults. {@code age} counts the seconds since it started. */
    static final String NODE =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES lib/Maelstrom.java
            record Add(long amount) {}
            record AddOk() {}
            record Read() {}
            record ReadOk(long sum) {}
            record Tell(long amount) {}
            long sum;
            long age;
            void main() {
                Maelstrom.serve(node -> {
                    node.every(1000, () -> age++);
                    node.hear(Tell.class, (tell, _) -> sum += tell.amount());
                    node.on(Add.class, add -> {
                        sum += add.amount();
                        node.after(0, () -> node.peers().forEach(peer -> node.send(peer, new Tell(add.amount()))));
                        return new AddOk();
                    });
                    node.on(Read.class, _ -> {
                        return new ReadOk(sum);
                    });
                });
            }
            """;

    /** Writes {@code SumWorkload.java}, {@code sum.java} and the helper. */
    static SumSystem in(Path folder) throws IOException {
        Path lib = Files.createDirectories(folder.resolve("lib"));
        Files.copy(Shell.home().resolve("lib/Maelstrom.java"), lib.resolve("Maelstrom.java"));
        Files.writeString(folder.resolve("SumWorkload.java"), WORKLOAD);
        Files.writeString(folder.resolve("sum.java"), NODE);
        return new SumSystem(folder);
    }

    SumSystem editWorkload(String old, String now) throws IOException {
        return edit("SumWorkload.java", old, now);
    }

    SumSystem editNode(String old, String now) throws IOException {
        return edit("sum.java", old, now);
    }

    /** Makes the node tell its peers nothing. */
    SumSystem withBug() throws IOException {
        return editNode("sum += tell.amount()", "{}");
    }

    /** Replaces a text, which must be there, in a file of the folder. */
    SumSystem edit(String name, String old, String now) throws IOException {
        String text = Files.readString(folder.resolve(name));
        if (!text.contains(old)) {
            throw new IllegalArgumentException(name + " lacks " + old);
        }
        Files.writeString(folder.resolve(name), text.replace(old, now));
        return this;
    }

    /** Runs a short test on two nodes, with these further options. */
    Shell.Result test(String options) {
        return run("test -w SumWorkload.java --bin sum.java --node-count 2 --time-limit 2 " + options);
    }

    /** Runs a command, whose arguments have no spaces. */
    Shell.Result run(String command) {
        return MaelstromCommand.run(folder, command.split(" "));
    }

    /** Returns the scenario of the one failure that the folder remembers. */
    Path rememberedScenario() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(".maelstrom-failures"))) {
            return files.filter(file -> file.toString().endsWith(".scenario")).findFirst().orElseThrow();
        }
    }

    /** Asserts the exit status of a command, and that it has printed these texts. */
    static void assertEnds(int status, Shell.Result result, String... texts) {
        String printed = (result.out() + result.err()).replaceAll("\\s+", " ");
        if (result.status() != status || !Stream.of(texts).allMatch(printed::contains)) {
            throw new AssertionError("Expected the status %d and %s: %s".formatted(status, List.of(texts), result));
        }
    }
}
