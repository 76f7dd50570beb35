import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.course.WorkloadPage;
import bench.course.WorkloadPage.Exchange;
import bench.history.format.Edn;
import bench.net.nemesis.Fates.Latency;
import bench.workload.ClientStep;
import bench.workload.ClientStep.Ask;
import bench.workload.OperationType;
import bench.workload.Settings;
import bench.workload.Workload;
import bench.workload.Workload.Client;
import bench.workload.Workloads;
import bench.workload.generator.Invocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What people are told of a workload's messages is what its clients send and expect. */
class WorkloadPageTest {

    private static final List<String> PROTOCOL = List.of("type", "msg_id", "in_reply_to");

    private static ObjectNode json(String body) {
        return (ObjectNode) JsonMapper.shared().readTree(body);
    }

    private static List<String> fields(ObjectNode body) {
        return body.propertyNames().stream().filter(name -> !PROTOCOL.contains(name)).toList();
    }

    @ParameterizedTest
    @MethodSource("bench.workload.Workloads#names")
    void itsExamplesAreWhatClientsSendAndTake(String name) {
        WorkloadPage page = WorkloadPage.of(name).orElseThrow();
        assertTrue(page.text().lines().allMatch(line -> line.length() <= 100), page.text());
        assertTrue(page.test().getFirst().startsWith("-w " + name + " "), page.test().toString());
        Map<String, Exchange> told = page.exchanges().stream().collect(Collectors.toMap(Exchange::type, each -> each));
        Workload workload = Workloads.create(name,
                new Settings(List.of("n0"), 2, Latency.NONE, "grid", null, 4, 16, List.of(), 0, Set.of()));
        Map<String, ObjectNode> sent = new TreeMap<>();
        workload.setup().ifPresent(setup -> sent.put(setup.get("type").asString(), setup));
        Client client = workload.client();
        for (OperationType operation : workload.operations()) {
            ClientStep action = client.invoke(new Invocation(operation.name(), Edn.read(operation.example())));
            while (action instanceof Ask ask) {
                String type = ask.request().get("type").asString();
                sent.put(type, ask.request());
                action = ask.take(json(told.get(type).reply())); // throws if it is malformed
            }
        }
        assertEquals(sent.keySet(), new TreeMap<>(told).keySet());
        sent.forEach((type, request) -> assertEquals(fields(request), fields(json(told.get(type).request()))));
    }

    @ParameterizedTest
    @MethodSource("bench.workload.Workloads#names")
    void itsRecordsHaveTheFieldsOfTheExamples(String name) {
        for (Exchange exchange : WorkloadPage.of(name).orElseThrow().exchanges()) {
            assertEquals(json(exchange.request()).get("msg_id"), json(exchange.reply()).get("in_reply_to"));
            assertFields(exchange.asked(), json(exchange.request()));
            assertFields(exchange.answered(), json(exchange.reply()));
        }
    }

    private static void assertFields(String signature, ObjectNode body) {
        String names = Pattern.compile("<.*?>+(?= )").matcher(signature).replaceAll("");
        assertEquals(fields(body), Pattern.compile("(\\w+)(?=[,)])").matcher(names).results()
                .map(each -> each.group(1)).toList(), signature);
    }
}
