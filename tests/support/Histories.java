import module java.base;
import bench.check.KeyAccess;
import bench.check.linear.RegisterCall;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Edn;
import bench.history.format.Keyword;
import bench.run.TestOptions;
import bench.workload.OperationType;
import bench.workload.Workloads;

/**
 * Reads histories in a short notation: {@code 0 begin add 7 | 1 ok read [7] | 0 ok}. Each event is a process, how far
 * it got, and its operation with the result. What it asked for follows from that. An operation that ends without a
 * beginning began one event before. The first event is at 0 s, the next one at 1 s.
 *
 * <ul>
 * <li>{@code add 7}, {@code read 7 :final?}: a name, a value and flags, as in a scenario.
 * <li>{@code r x nil, w y 1}: the steps of a transaction.
 * <li>{@code write x=1}, {@code cas x=1>2}: one of several registers.
 * <li>{@code send x 0:1}, {@code poll x 0:1 3:2, y 0:1}: messages, each behind its offset.
 * <li>{@code 0 fail(20 no key) read x=nil}: an error, with a text or without. If there is none, no answer came in time.
 * <li>{@code (1..9) 0 ok add {}}: the same event with each of these numbers.
 * </ul>
 */
final class Histories {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final Pattern RANGE = Pattern.compile("\\((\\d+)\\.\\.(\\d+)\\) (.*)");
    private static final Pattern EVENT =
            Pattern.compile("(\\d+) (begin|ok|fail|info)(?:\\((\\d+)(?: (.*?))?\\))?(?: (.*))?");
    private static final Pattern TRANSACTION = Pattern.compile("(?:r|w|append) .*");
    private static final Pattern OPERATION = Pattern.compile("(\\S+)(?: ([^:].*?|:.*[^?]))?((?: :\\S+\\?)*)");
    private static final Pattern REGISTER = Pattern.compile("([^\\s\"=]+)=(?:([^>]+)>)?(.+)");

    private final History.Recorder recorder = new History.Recorder();
    private final Map<Integer, Operation> open = new HashMap<>();

    /** What a client asked for, and what it got. */
    private record Operation(String f, Object asked, Object got, List<String> flags) {}

    private Histories() {}

    /** The events of these texts, one after the other. A line end separates events like a bar. */
    static History of(String... texts) {
        Histories histories = new Histories();
        Stream.of(texts)
                .flatMap(text -> Stream.of(text.split(" \\| |\n")))
                .flatMap(Histories::repeated)
                .forEach(histories::add);
        return histories.recorder.history();
    }

    /** The events that a line with a range stands for, or the only one that it has. */
    static Stream<String> repeated(String text) {
        Matcher range = RANGE.matcher(text);
        return !range.matches()
                ? Stream.of(text)
                : IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)))
                        .mapToObj(i -> range.group(3).replace("{}", Integer.toString(i)));
    }

    private void add(String text) {
        Matcher event = matched(EVENT, text);
        int process = Integer.parseInt(event.group(1));
        Operation operation = event.group(5) == null ? open.get(process) : operation(event.group(5));
        if (!open.containsKey(process)) {
            open.put(process, operation);
            add(Op.Type.INVOKE, process, operation, operation.asked(), null);
        }
        switch (event.group(2)) {
            case "begin" -> {
                return;
            }
            case "ok" -> add(Op.Type.OK, process, operation, operation.got(), null);
            default ->
                    add(
                            Op.Type.valueOf(event.group(2).toUpperCase()),
                            process,
                            operation,
                            operation.asked(),
                            event.group(3) == null
                                    ? new OpError.Timeout()
                                    : new OpError.Reply(
                                            Integer.parseInt(event.group(3)),
                                            Objects.requireNonNullElse(event.group(4), "no")));
        }
        open.remove(process);
    }

    private void add(Op.Type type, int process, Operation operation, Object value, OpError error) {
        recorder.add(recorder.size() * NANOS_PER_SECOND, type, process, operation.f(), value, error, operation.flags());
    }

    /** Reads accesses as the first workload does that has all operations of a history. A quiet run has none. */
    static KeyAccess.Reader accesses(History history) {
        Set<String> used = history.invocations().map(Op::f).collect(Collectors.toSet());
        List<String> names =
                history.invocations().anyMatch(RegisterCall::isRegisterCall) ? List.of("lin-kv") : Workloads.names();
        return names.stream()
                .map(name -> TestOptions.minimal(name, 1).withSeed(1).newWorkload())
                .filter(each -> each.operations().stream().map(OperationType::name).toList().containsAll(used))
                .findFirst()
                .<KeyAccess.Reader>map(workload -> workload::accesses)
                .orElse(KeyAccess.Reader.NONE);
    }

    private static Matcher matched(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("neither an event nor an operation: " + text);
        }
        return matcher;
    }

    private static Operation operation(String text) {
        if (TRANSACTION.matcher(text).matches()) {
            List<List<Object>> steps = Stream.of(text.split(", ")).map(Histories::step).toList();
            return new Operation("txn", asked(steps), steps, List.of());
        }
        Matcher parts = matched(OPERATION, text);
        String value = parts.group(2) == null ? "" : parts.group(2);
        Matcher register = REGISTER.matcher(value);
        return switch (parts.group(1)) {
            case "send" -> send(value.split(" "));
            case "poll" -> poll(value);
            case String f when register.matches() -> register(f, register);
            case String f -> {
                Object got = value.isEmpty() ? null : Edn.read(value);
                yield new Operation(
                        f,
                        List.of("read", "generate").contains(f) ? null : got,
                        got,
                        Stream.of(parts.group(3).split(" :")).skip(1).toList());
            }
        };
    }

    private static Operation register(String f, Matcher parts) {
        Object key = Edn.read(parts.group(1));
        Object value = Edn.read(parts.group(3));
        List<Object> got =
                Arrays.asList(key, parts.group(2) == null ? value : List.of(Edn.read(parts.group(2)), value));
        return new Operation(f, f.equals("read") ? Arrays.asList(key, null) : got, got, List.of());
    }

    private static Operation send(String... keyAndMessage) {
        List<?> message = placed(keyAndMessage[1]);
        return new Operation(
                "send",
                List.of(step("send", keyAndMessage[0], message.getLast())),
                List.of(step("send", keyAndMessage[0], message)),
                List.of());
    }

    private static Operation poll(String text) {
        Map<String, Object> messages = new LinkedHashMap<>();
        Stream.of(text.split(", "))
                .filter(log -> !log.isEmpty())
                .map(log -> log.split(" "))
                .forEach(log -> messages.put(log[0], Stream.of(log).skip(1).map(Histories::placed).toList()));
        Keyword poll = Keyword.of("poll");
        return new Operation("poll", List.of(List.of(poll)), List.of(List.of(poll, messages)), List.of());
    }

    /** The offset and the value of {@code 0:1}. */
    private static List<?> placed(String message) {
        return (List<?>) Edn.read("[" + message.replaceFirst(":", " ") + "]");
    }

    private static List<Object> step(String text) {
        List<?> parts = (List<?>) Edn.read("[:" + text + "]");
        return Arrays.asList(parts.toArray());
    }

    /** One step of a transaction; a list may hold null. */
    static List<Object> step(String f, Object key, Object value) {
        return Arrays.asList(Keyword.of(f), key, value);
    }

    /** The steps as a request, without the values of reads. */
    static List<List<Object>> asked(List<List<Object>> steps) {
        return steps.stream()
                .map(step -> step.getFirst().equals(Keyword.of("r")) ? step("r", step.get(1), null) : step)
                .toList();
    }
}
