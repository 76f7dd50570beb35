import module java.base;
import tools.jackson.core.type.TypeReference;

/**
 * A script that makes random, nested calls of the helper, and compares each with a model of what it must return, throw
 * and wait for. Time is virtual, so the model knows the millisecond. It leaves open the order within a millisecond.
 */
final class RandomProgram {

    /** What the random programs must reach, for their checks to mean something. */
    enum Outcome {
        CONDITION_MET,
        CONDITION_TIMED_OUT,
        TIMER_CANCELLED,
        LOCK_AWAITED,
        LOCK_TIMED_OUT,
        LOCK_IS_OWN,
        KEY_CHANGED,
        TOGETHER_FAILED,
        GATHER_LEFT_TASKS,
        RPC_ANSWERED,
        RPC_REFUSED,
        RPC_TIMED_OUT,
        CAS_REFUSED,
        UPDATE_RETRIED
    }

    private record Ask(int task) {}

    private record Tell(int task) {}

    private sealed interface Answer {}

    private record Even(long value) implements Answer {}

    private record Odd(long value) implements Answer {}

    private static final int HANDLERS = 6;
    private static final int MAX_DEPTH = 3;
    private static final int MAX_WAIT_MILLIS = 12;
    private static final long NEVER = Long.MAX_VALUE;

    private final Random random;
    private final LoopbackNetwork network;
    private final List<String> violations = new ArrayList<>();
    private final Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
    private final List<Task> tasks = new ArrayList<>();
    private final List<LockCall> lockCalls = new ArrayList<>();
    private final List<List<Long>> mutableKeys = List.of(new ArrayList<>(), new ArrayList<>());
    private final List<Long> ticks = new ArrayList<>(); // the time of each; conditions wait for their number
    private final List<Long> appended = new ArrayList<>();
    private final List<Throwable> failedAsserts = new ArrayList<>();
    private Maelstrom.Node node;
    private int runningTimers;

    RandomProgram(long seed, LoopbackNetwork network) {
        this.random = new Random(seed);
        this.network = network;
    }

    /** Some random calls in a row: a handler, a timer, or what a call of the helper runs. */
    private final class Task {
        private final int number = tasks.size();
        private final int depth;
        private Task waiter; // the task that waits for this one, and so lends it its locks
        private boolean hasBegun;
        private long endMillis = NEVER;
        private Throwable failure;

        private Task(int depth, Task waiter) {
            this.depth = depth;
            this.waiter = waiter;
            tasks.add(this);
        }

        private long run() {
            expect(!hasBegun, "a task runs once");
            hasBegun = true;
            try {
                for (int calls = random.nextInt(1, 4); calls > 0; calls--) {
                    makeRandomCall(this);
                }
                return number;
            } catch (RuntimeException | Error e) {
                failure = e;
                throw e;
            } finally {
                endMillis = node.now();
            }
        }

        private boolean isWithin(Task other) {
            return this == other || waiter != null && waiter.isWithin(other);
        }
    }

    /** A call of withLock. It must wait for the open calls whose keys were equal to its own when it was made. */
    private final class LockCall {
        private final Object key;
        private final Task task;
        private final List<LockCall> ahead;
        private long endMillis = NEVER;

        private LockCall(Object key, Task task) {
            this.key = key;
            this.task = task;
            this.ahead = lockCalls.stream().filter(call -> call.isOpen() && call.key.equals(key)).toList();
        }

        private boolean isOpen() {
            return endMillis == NEVER;
        }

        private boolean waitsFor(Task caller) {
            return ahead.stream()
                    .filter(LockCall::isOpen)
                    .anyMatch(call -> caller.isWithin(call.task) || call.waitsFor(caller));
        }
    }

    /** What a call has returned or thrown. */
    private record Result(Object value, Throwable failure) {
        static Result of(Callable<?> call) {
            try {
                return new Result(call.call(), null);
            } catch (Throwable e) {
                return new Result(null, e);
            }
        }

        /** A failed assert ends the caller, too. Other failures are caught, so that programs go on. */
        void rethrowAssert() {
            if (failure instanceof AssertionError error) {
                throw error;
            }
        }

        boolean isError(Maelstrom.Code code) {
            return failure instanceof Maelstrom.RpcError error && error.code() == code;
        }
    }

    void start(Maelstrom.Node node) {
        this.node = node;
        expect(
                node.id().equals("n0")
                        && node.nodes().equals(List.of("n0", "n1", "n2"))
                        && node.peers().equals(List.of("n1", "n2")),
                "a node knows the cluster");
        node.on(Ask.class, ask -> answer(tasks.get(ask.task()).run()));
        node.hear(Tell.class, (tell, _) -> tasks.get(tell.task()).run());
        for (int i = 0; i < HANDLERS; i++) {
            node.after(1 + randomMillis(), new Task(0, null)::run); // after the set-up, whose messages are dropped
        }
    }

    boolean hasEnded() {
        return runningTimers == 0 && tasks.stream().allMatch(task -> task.endMillis != NEVER);
    }

    Set<Outcome> outcomes() {
        return outcomes;
    }

    /** What has differed from the model, given the node's log at the end of the run. */
    List<String> violations(String log) {
        expect(hasEnded(), "every task ends");
        for (Throwable failure : failedAsserts) {
            long count = log.lines().filter(line -> line.endsWith("failed: " + failure)).count();
            expect(count == 1, "one line in the log for " + failure);
        }
        expect(
                Objects.requireNonNullElse(network.stored("list"), "[]").equals(appended.toString().replace(" ", "")),
                "each update appends once");
        return violations;
    }

    private void makeRandomCall(Task caller) {
        switch (random.nextInt(caller.depth < MAX_DEPTH ? 16 : 7)) {
            case 0 -> sleep();
            case 1 -> waitUntil();
            case 2 -> ticks.add(node.now());
            case 3 -> changeKey();
            case 4 -> useRegister();
            case 5 -> update();
            case 6 -> fail(caller);
            case 7 -> useTimers();
            case 8 -> node.send("n1", new Tell(new Task(caller.depth + 1, null).number));
            case 9 -> rpc(caller);
            case 10 -> together(caller);
            case 11 -> gather(caller);
            default -> withLock(caller);
        }
    }

    private void sleep() {
        long millis = randomMillis();
        long begin = node.now();
        node.sleep(millis);
        expectTime(begin + Math.max(1, millis), "sleep");
    }

    private void waitUntil() {
        int count = ticks.size() + random.nextInt(2);
        long begin = node.now();
        long millis = randomMillis();
        boolean holds = node.waitUntil(() -> ticks.size() >= count, millis);
        expect(holds == ticks.size() >= count, "waitUntil tells whether the condition holds");
        expectTime(!holds ? begin + millis : count == 0 ? begin : Math.max(begin, ticks.get(count - 1)), "waitUntil");
        outcomes.add(holds ? Outcome.CONDITION_MET : Outcome.CONDITION_TIMED_OUT);
    }

    private void fail(Task caller) {
        switch (random.nextInt(4)) {
            case 0 -> throw new Maelstrom.RpcError(Maelstrom.Code.ABORT, "refused");
            case 1 -> throw new ArithmeticException("a bug");
            case 2 -> throw new CompletionException(new IOException("a checked exception"));
            default -> {
                AssertionError failure = new AssertionError("the assert of task " + caller.number + ".");
                failedAsserts.add(failure);
                throw failure;
            }
        }
    }

    /** One timer cancels two others. They fire after even times and it after an odd one, so the order is clear. */
    private void useTimers() {
        long begin = node.now();
        long period = 2 * random.nextLong(1, 5);
        long cancelMillis = 2 * random.nextLong(8) + 1;
        List<Long> once = new ArrayList<>();
        List<Long> repeated = new ArrayList<>();
        List<Maelstrom.Timer> timers =
                List.of(
                        node.after(period, () -> once.add(node.now() - begin)),
                        node.every(period, () -> repeated.add(node.now() - begin)));
        node.after(cancelMillis, () -> timers.forEach(Maelstrom.Timer::cancel));
        runningTimers++;
        node.after(
                cancelMillis + 2 * period,
                () -> {
                    List<Long> due =
                            LongStream.iterate(period, at -> at < cancelMillis, at -> at + period).boxed().toList();
                    expect(
                            repeated.equals(due) && once.equals(due.stream().limit(1).toList()),
                            "timers fire until cancelled");
                    if (due.isEmpty()) {
                        outcomes.add(Outcome.TIMER_CANCELLED);
                    }
                    runningTimers--;
                });
    }

    private void rpc(Task caller) {
        long begin = node.now();
        if (random.nextInt(4) == 0) {
            long millis = randomMillis();
            Result lost = Result.of(() -> node.rpc("n2", new Ask(-1), Answer.class, millis));
            expect(lost.isError(Maelstrom.Code.TIMEOUT), "rpc times out without a reply");
            expectTime(begin + millis, "a lost rpc");
            return;
        }
        Task handler = new Task(caller.depth + 1, null);
        boolean isForwarded = random.nextBoolean();
        long millis = isForwarded ? Maelstrom.RPC_TIMEOUT_MILLIS : randomMillis();
        Ask ask = new Ask(handler.number);
        Result result =
                Result.of(() ->
                        isForwarded
                                ? node.forward("n1", ask, Answer.class)
                                : node.rpc("n1", ask, Answer.class, millis));
        expectTime(Math.min(handler.endMillis, begin + millis), "rpc");
        if (result.isError(Maelstrom.Code.TIMEOUT)) {
            expectTime(begin + millis, "the timeout of rpc");
            outcomes.add(Outcome.RPC_TIMED_OUT);
        } else if (handler.failure == null) {
            expect(answer(handler.number).equals(result.value), "rpc returns the handler's record");
            outcomes.add(Outcome.RPC_ANSWERED);
        } else {
            boolean isRefusal = handler.failure instanceof Maelstrom.RpcError;
            expect(result.isError(isRefusal ? Maelstrom.Code.ABORT : Maelstrom.Code.CRASH), "rpc throws the error");
            outcomes.add(Outcome.RPC_REFUSED);
        }
    }

    private static Answer answer(long value) {
        return value % 2 == 0 ? new Even(value) : new Odd(value);
    }

    private void together(Task caller) {
        long begin = node.now();
        List<Task> forked = fork(caller);
        Result result = Result.of(() -> node.together(forked, Task::run));
        expectTime(forked.stream().mapToLong(task -> task.endMillis).max().orElse(begin), "together");
        Optional<Throwable> first = forked.stream().map(task -> task.failure).filter(Objects::nonNull).findFirst();
        expect(
                first.isPresent() ? result.failure == first.get() : numbers(forked).equals(result.value),
                "together returns all results, or throws the first error");
        first.ifPresent(_ -> outcomes.add(Outcome.TOGETHER_FAILED));
        result.rethrowAssert();
    }

    private void gather(Task caller) {
        long begin = node.now();
        List<Task> forked = fork(caller);
        int enough = random.nextInt(4);
        List<Task> succeeded = new ArrayList<>();
        List<Long> results =
                node.gather(
                        forked,
                        task -> {
                            long result = task.run();
                            succeeded.add(task);
                            return result;
                        },
                        some -> some.size() >= enough);
        forked.forEach(task -> task.waiter = null);
        expect(results.equals(numbers(succeeded)), "gather returns the results so far, in the order of their ends");
        List<Task> awaited = succeeded.size() >= enough ? succeeded.subList(0, enough) : forked;
        expectTime(awaited.stream().mapToLong(task -> task.endMillis).max().orElse(begin), "gather");
        if (forked.stream().anyMatch(task -> task.endMillis == NEVER)) {
            outcomes.add(Outcome.GATHER_LEFT_TASKS);
        }
    }

    private List<Task> fork(Task caller) {
        return Stream.generate(() -> new Task(caller.depth + 1, caller)).limit(random.nextInt(4)).toList();
    }

    private static List<Long> numbers(List<Task> tasks) {
        return tasks.stream().map(task -> (long) task.number).toList();
    }

    /** Always with a timeout, because random programs take their locks in any order. */
    private void withLock(Task caller) {
        Task task = new Task(caller.depth + 1, caller);
        LockCall call = new LockCall(randomKey(), task);
        lockCalls.add(call);
        boolean isOwn = call.waitsFor(caller);
        long begin = node.now();
        long millis = randomMillis();
        Result result =
                Result.of(() ->
                        node.withLock(
                                call.key,
                                millis,
                                () -> {
                                    long freeMillis =
                                            call.ahead.stream().mapToLong(other -> other.endMillis).max().orElse(begin);
                                    expectTime(freeMillis, "the wait for a lock");
                                    if (freeMillis > begin) {
                                        outcomes.add(Outcome.LOCK_AWAITED);
                                    }
                                    return task.run();
                                }));
        call.endMillis = node.now();
        if (task.hasBegun) {
            expect(!isOwn && result.failure == task.failure, "withLock throws what its task throws");
            expect(task.failure != null || result.value.equals((long) task.number), "withLock returns the result");
            result.rethrowAssert();
            return;
        }
        task.endMillis = node.now();
        expect(
                isOwn
                        ? result.failure instanceof IllegalStateException
                        : result.isError(Maelstrom.Code.TIMEOUT) && call.ahead.stream().anyMatch(LockCall::isOpen),
                "withLock refuses its own lock, and times out only behind another call");
        expectTime(isOwn ? begin : begin + millis, "a refused withLock");
        outcomes.add(isOwn ? Outcome.LOCK_IS_OWN : Outcome.LOCK_TIMED_OUT);
    }

    /** The lists are sometimes equal to each other. */
    private Object randomKey() {
        List<Object> keys = List.of("a", new Ask(1), List.of(1L), mutableKeys.getFirst(), mutableKeys.getLast());
        return keys.get(random.nextInt(keys.size()));
    }

    private void changeKey() {
        List<Long> key = mutableKeys.get(random.nextInt(mutableKeys.size()));
        if (!key.remove(1L)) {
            key.add(1L);
        }
        if (lockCalls.stream().anyMatch(call -> call.isOpen() && call.key == key)) {
            outcomes.add(Outcome.KEY_CHANGED);
        }
    }

    /** When a call of a store returns, the network has served no later request. */
    private void useRegister() {
        Maelstrom.Kv store = List.of(node.linKv(), node.seqKv(), node.lwwKv()).get(random.nextInt(3));
        long from = random.nextLong(2);
        long to = random.nextLong(2);
        switch (random.nextInt(7)) {
            case 0 -> expect(node.linTso() == network.timestamp(), "linTso returns the oracle's number");
            case 1 -> expect(store.readOr("x", -1L).equals(register(-1L)), "readOr returns the value or the default");
            case 2 ->
                    expect(
                            Objects.equals(store.readOr("x", null, Long.class), register(null)),
                            "readOr with a class returns the value or null");
            case 3 -> {
                Result read = Result.of(() -> store.read("x", Long.class));
                expect(
                        register(null) == null
                                ? read.isError(Maelstrom.Code.KEY_DOES_NOT_EXIST)
                                : register(null).equals(read.value),
                        "read returns the value, or throws");
            }
            case 4 -> {
                store.write("x", to);
                expect(register(-1L) == to, "write stores the value");
            }
            default -> cas(store, from, to);
        }
    }

    private void cas(Maelstrom.Kv store, long from, long to) {
        boolean creates = random.nextBoolean();
        Runnable cas = creates ? () -> store.casOrCreate("x", from, to) : () -> store.cas("x", from, to);
        Result result = Result.of(Executors.callable(cas));
        String before = network.storedBefore("x");
        if (before == null ? creates : Long.parseLong(before) == from) {
            expect(result.failure == null && register(-1L) == to, "cas stores the value");
        } else {
            expect(
                    result.isError(
                            before == null ? Maelstrom.Code.KEY_DOES_NOT_EXIST : Maelstrom.Code.PRECONDITION_FAILED),
                    "cas is refused");
            outcomes.add(Outcome.CAS_REFUSED);
        }
    }

    private Long register(Long otherwise) {
        return Optional.ofNullable(network.stored("x")).map(Long::valueOf).orElse(otherwise);
    }

    /** The change waits, and alters the value that it gets. */
    private void update() {
        long item = random.nextLong(100);
        AtomicInteger attempts = new AtomicInteger();
        TypeReference<List<Long>> type = new TypeReference<>() {};
        List<Long> stored =
                node.linKv()
                        .update(
                                "list",
                                new ArrayList<>(),
                                type,
                                list -> {
                                    attempts.incrementAndGet();
                                    node.sleep(1);
                                    list.add(item);
                                    return list;
                                });
        appended.add(item);
        expect(stored.equals(appended), "update returns the new value");
        expect(node.linKv().readList("list", Long.class).equals(appended), "readList returns the elements");
        if (attempts.get() > 1) {
            outcomes.add(Outcome.UPDATE_RETRIED);
        }
    }

    private long randomMillis() {
        return random.nextLong(MAX_WAIT_MILLIS + 1);
    }

    private void expectTime(long millis, String call) {
        expect(node.now() == millis, call + " ends at " + millis + " ms");
    }

    /** Does not throw, because the helper would catch that. */
    private void expect(boolean holds, String rule) {
        if (!holds) {
            violations.add("at " + node.now() + " ms, expected: " + rule);
        }
    }
}
