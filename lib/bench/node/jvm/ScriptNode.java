package bench.node.jvm;

import module java.base;
import bench.base.term.Printable;
import bench.history.format.PlainJsonReader;
import bench.net.StdoutLine;
import bench.node.NodeContext;
import bench.node.SimulatedNode;
import java.lang.reflect.Proxy;

/**
 * A node that is an instance of a script in this JVM. Script and simulator take turns: the script runs until it waits
 * for input, then the simulator continues. Exactly one thread is awake at any time, so every run is the same.
 */
final class ScriptNode extends SimulatedNode {

    /** The most turns without a wait. A timer that is always due would otherwise stop the simulation's time. */
    private static final int MOST_TURNS_AT_ONCE = 1_000;
    private static final long REST_NANOS = 1_000_000;

    private final Script script;
    private final NodeContext around;
    private final Optional<ScriptStacks> stacks;
    private final Semaphore scriptsTurn = new Semaphore(0);
    private final Semaphore simulatorsTurn = new Semaphore(0);
    /** All threads that have run the node's loop. One of them is awake when it is the script's turn. */
    private final Set<Thread> threads = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    /** Used only by the watchdog's thread. */
    private final ThreadCpuMeter processorTime = new ThreadCpuMeter();
    private Thread lastThread;
    private volatile boolean isScriptsTurn;
    private volatile String handling; // a line of input; null in timers and before the first line
    private long arrivedNanos; // of the last line
    private int turnsAtOnce;
    private Path disk; // null until the script asks for it
    private NodeConsole console;
    /** Until when the script waits at most. */
    private long deadlineNanos = Long.MAX_VALUE;

    ScriptNode(Script script, NodeContext around) {
        super(around.loop());
        this.script = script;
        this.around = around;
        this.stacks = around.stacks().map(ScriptStacks::new);
    }

    // ---- the simulator's side ----

    @Override
    public void start() {
        Thread first = Thread.ofVirtual().name(around.id()).start(() -> {
            scriptsTurn.acquireUninterruptibly();
            console = NodeConsole.connect(this::print, around.log());
            try {
                host().call(script::run);
                end("exited with status 0: its main returned without a call of Maelstrom.serve");
            } catch (Throwable e) {
                fail(e);
            }
        });
        threads.add(first);
        takeTurn();
    }

    /** Makes this node the host of the script's helper. */
    @SuppressWarnings("unchecked") // a key for hosts
    private ScopedValue.Carrier host() throws ReflectiveOperationException {
        Field key = script.hostKey();
        Class<?> type = (Class<?>) ((ParameterizedType) key.getGenericType()).getActualTypeArguments()[0];
        return ScopedValue.where((ScopedValue<Object>) key.get(null),
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::call));
    }

    @Override
    protected long run() {
        isScriptsTurn = true;
        scriptsTurn.release();
        simulatorsTurn.acquireUninterruptibly();
        return deadlineNanos;
    }

    @Override
    public void kill() {
        super.kill();
        if (stacks.isPresent() && !isScriptsTurn) {
            stacks.get().waiting(List.copyOf(threads));
        }
    }

    @Override
    public Activity activity() {
        if (!isScriptsTurn) {
            return null;
        }
        List<Thread> all = List.copyOf(threads);
        Optional<String> place = all.stream().map(Thread::getStackTrace).filter(ScriptNode::isInScript).findFirst()
                .flatMap(script::place);
        // A thread that is runnable does not wait, even if it is in the helper or has no carrier yet.
        Optional<Thread> running = all.stream().filter(thread -> thread.getState() == Thread.State.RUNNABLE).findAny();
        return new Activity(describe(place), running.isEmpty(), processorTime.sample(running));
    }

    @Override
    public String placesToWait() {
        return "a node may wait only in node.rpc, node.sleep, node.waitUntil, node.together, and calls to services";
    }

    private String describe(Optional<String> place) {
        String line = handling;
        return place.map(where -> "at " + where).orElse("outside the script")
                + (line == null ? "" : ", while it handles " + Printable.brief(line));
    }

    /** Whether a thread runs code of the script or of a library. If not, it waits in the helper for input. */
    private static boolean isInScript(StackTraceElement[] trace) {
        return Stream.of(trace).filter(frame -> frame.getModuleName() == null).findFirst()
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith("Maelstrom") && !name.contains("ScriptNode")).isPresent();
    }

    // ---- the script's side ----

    /** Calls what the interface itself says. That of an earlier helper is not public. */
    private static Object inherited(Object host, Method method, Object... args) throws Throwable {
        Class<?> type = method.getDeclaringClass();
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup()).unreflectSpecial(method, type).bindTo(host)
                .invokeWithArguments(args == null ? new Object[0] : args);
    }

    /** What the helper asks its host. It may be the helper of an earlier version, so each method goes by its name. */
    private Object call(Object host, Method method, Object... args) throws Throwable {
        console.serve();
        return switch (method.getName()) {
            case "receive" -> {
                String line = receive((long) args[0]);
                yield line == null || method.getReturnType() == String.class ? line
                        : lineWithItsTime(method.getReturnType(), line);
            }
            case "parse" -> {
                Object json = script.hasOwnHelper() ? null : PlainJsonReader.read((String) args[0]).orElse(null);
                yield json != null ? json : InvocationHandler.invokeDefault(host, method, args);
            }
            case "format" -> InvocationHandler.invokeDefault(host, method, args);
            case "arrivedNanos" -> arrivedNanos;
            case "nanoTime" -> clock.now();
            case "random" -> around.random();
            case "disk" -> disk();
            case "send" -> {
                if (stacks.isPresent()) {
                    stacks.get().sent((String) args[0]);
                }
                around.output().line(console.takeUnfinished() + args[0]);
                yield null;
            }
            case "log" -> {
                log(args[0]);
                yield null;
            }
            case "fail" -> {
                fail((Throwable) args[0]);
                yield null;
            }
            default -> inherited(host, method, args);
        };
    }

    /** Takes a line that the script has printed on stdout by itself. Mostly that is a mistake. */
    private void print(String text) {
        StdoutLine line = StdoutLine.parse(text);
        around.output().hear(line.mistake() == null ? line : StdoutLine.wrong(text, line.mistake()
                + script.place(Thread.currentThread().getStackTrace()).map(place -> ", at " + place).orElse("")
                + (console.serves() ? ", with a System.out from before Maelstrom.serve" : ", before Maelstrom.serve")));
    }

    /** Two earlier versions have a record for it. */
    private Object lineWithItsTime(Class<?> type, String line) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(line, arrivedNanos);
    }

    /** Logs a line, or a failure. Without memory, a script cannot go on, and neither can the bench for long. */
    private void log(Object what) {
        switch (what) {
            case OutOfMemoryError failure -> {
                fail(failure);
                new Semaphore(0).acquireUninterruptibly(); // until the garbage collector removes this thread
            }
            case Throwable failure -> failure.printStackTrace();
            default -> around.log().accept((String) what);
        }
    }

    private String receive(long deadlineNanos) {
        noteThread();
        boolean needsRest = ++turnsAtOnce > MOST_TURNS_AT_ONCE;
        long deadline = needsRest ? Math.max(deadlineNanos, clock.now() + REST_NANOS) : deadlineNanos;
        while (peek() == null && clock.now() < deadline) {
            turnsAtOnce = 0;
            this.deadlineNanos = deadline;
            handOver();
        }
        Arrival arrival = poll();
        handling = arrival == null ? null : arrival.message().line();
        arrivedNanos = arrival == null ? arrivedNanos : arrival.nanos();
        return handling;
    }

    private void handOver() {
        if (!isKilled()) { // otherwise the watchdog has given up on this node
            isScriptsTurn = false;
            simulatorsTurn.release();
        }
        scriptsTurn.acquireUninterruptibly();
    }

    /** Notes the current thread, because a handler that waits leaves the loop to another thread. */
    private void noteThread() {
        if (lastThread != Thread.currentThread()) {
            lastThread = Thread.currentThread();
            threads.add(lastThread);
        }
    }

    private void fail(Throwable cause) {
        Script.withoutBench(cause).printStackTrace();
        String place = script.place(cause.getStackTrace()).map(line -> " at " + line).orElse("");
        end("exited with status 1: " + cause + place);
    }

    private void end(String how) {
        crash(how);
        isScriptsTurn = false;
        simulatorsTurn.release();
    }

    private Path disk() {
        if (disk == null) {
            disk = around.disk().get();
            renewFiles();
        }
        return disk;
    }

    /** Replaces each file by a copy. A killed node has the old ones open in this JVM, and may have locked them. */
    private void renewFiles() {
        try (Stream<Path> all = Files.walk(disk)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = Files.copy(file, file.resolveSibling(UUID.randomUUID().toString()));
                Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
