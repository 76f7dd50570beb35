import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.Catalogue;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.history.Op;
import bench.history.format.Edn;
import bench.run.TestOptions;
import bench.workload.OperationType;
import bench.workload.Workload;
import bench.workload.Workloads;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Requests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lists all that a workload lacks, as far as the compiler cannot tell. Run it first when you add a workload. */
class WorkloadChecklistTest {

    private static final String FOLDER = "lib/bench/workload/";
    private static final String CATALOG = ".jbang/jbang-catalog.json";
    private static final int DRAWS = 1_000;

    private final List<String> lacks = new ArrayList<>();

    /** The registered workloads, and those that have only a text so far. */
    static Stream<String> names() throws IOException {
        try (Stream<Path> files = Files.list(Shell.home().resolve(FOLDER))) {
            List<String> described =
                    files.map(file -> file.getFileName().toString())
                            .filter(file -> file.endsWith(".txt"))
                            .map(file -> file.replace(".txt", ""))
                            .toList();
            return Stream.concat(Workloads.names().stream(), described.stream()).distinct();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void aWorkloadLacksNothing(String name) throws IOException {
        if (require(Workloads.names().contains(name), "a line in " + FOLDER + "Workloads.java")) {
            Workload workload = TestOptions.minimal(name, 2).withSeed(1).newWorkload();
            checkOperations(workload);
            if (require(
                    Files.exists(Shell.home().resolve(FOLDER + name + ".txt")),
                    "its help text " + FOLDER + name + ".txt, like echo.txt")) {
                checkPage(WorkloadPage.of(name).orElseThrow());
            }
            require(
                    workload.checkers().checksBeyondFlyIo().isEmpty()
                            || read("lib/bench/report/explain/findings.txt").contains("{" + name + "|if}"),
                    "its sentence under beyond-fly-io in lib/bench/report/explain/findings.txt");
            require(
                    read("tests/bench/engine/EngineTableTest.java").contains("\n            " + name + " "),
                    "a row in EngineTableTest, and handlers in each program of tests/programs/memory");
            require(
                    Pattern.compile("(?s)a workload .*(?<![\\w-])" + name + "(?![\\w-]).* a level ")
                            .matcher(read("tests/expected/help.txt"))
                            .find(),
                    "its name in tests/expected: REWRITE=1 lib/bin/jbang tests/AllTests.java ExpectedOutputTest");
        }
        assertTrue(lacks.isEmpty(), () -> "The workload " + name + " lacks\n- " + String.join("\n- ", lacks) + "\n");
    }

    private void checkOperations(Workload workload) {
        Set<String> undeclared = generatedOperations(workload.requests());
        for (OperationType type : workload.operations()) {
            undeclared.remove(type.name());
            try {
                Object value = Edn.read(type.example());
                workload.client().invoke(new Invocation(type.name(), value));
                workload.accesses(new Op(0, 0, Op.Type.INVOKE, 0, type.name(), value, null, List.of()));
            } catch (RuntimeException e) {
                lacks.add("a client and a KeyAccess.Reader that take the example of " + type.name() + ": " + e);
            }
        }
        undeclared.forEach(name -> lacks.add("an OperationType for " + name + ", which its generator makes"));
    }

    private static Set<String> generatedOperations(Requests requests) {
        List<Generator.Factory> factories =
                new ArrayList<>(List.of(requests.official(), requests.shortRun(), requests.chaos()));
        requests.singleUseKeys().ifPresent(factories::add);
        Set<String> names = new TreeSet<>();
        for (Generator.Factory factory : factories) {
            Generator generator = factory.create(new SplittableRandom(1));
            IntStream.range(0, DRAWS)
                    .mapToObj(draw -> generator.next(draw % 2, draw))
                    .filter(Objects::nonNull)
                    .forEach(operation -> names.add(operation.f()));
        }
        return names;
    }

    private void checkPage(WorkloadPage page) throws IOException {
        String place = " in " + page.workload() + ".txt";
        boolean isFlyIos = Catalogue.challenges().stream().anyMatch(level -> level.workload().equals(page.workload()));
        require(!isFlyIos || !page.probe().isEmpty(), "a line probe:" + place + ", by which scorecard finds programs");
        require(!page.exchanges().isEmpty(), "a request and its reply, with the lines java: and todo:," + place);
        List<String> missing =
                Stream.of("script", "advice", "test")
                        .filter(label -> !page.manual().contains("\n  " + label + ": "))
                        .toList();
        missing.forEach(label -> lacks.add("a line " + label + ":" + place));
        if (missing.isEmpty()) {
            checkTemplate(page);
        }
    }

    /** JBang fills the template for Java with what stands in its catalogue. */
    private void checkTemplate(WorkloadPage page) throws IOException {
        JsonNode given =
                JsonMapper.shared().readTree(read(CATALOG)).path("templates").path(page.workload()).path("properties");
        ObjectNode wrong = JsonMapper.shared().createObjectNode();
        new TreeMap<>(Starter.javaParts(page))
                .forEach((property, text) -> {
                    ObjectNode wanted = JsonMapper.shared().createObjectNode().put("default", text);
                    if (!wanted.equals(given.path(property))) {
                        wrong.set(property, wanted);
                    }
                });
        require(wrong.isEmpty(), "a template in " + CATALOG + ", like that of echo, with the properties " + wrong);
    }

    private boolean require(boolean isThere, String what) {
        if (!isThere) {
            lacks.add(what);
        }
        return isThere;
    }

    private static String read(String file) throws IOException {
        return Files.readString(Shell.home().resolve(file));
    }
}
