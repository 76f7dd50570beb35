import module java.base;

/** Does what cannot be simulated in the bench's JVM. None of it reaches a network. */
class UnsupportedSamples extends Samples {
    private volatile boolean isSet;

    private record Value() implements Serializable {
    }

    private interface Sleepy {
        String RESULT = thrownBy(() -> Thread.sleep(1));
    }

    private interface Joinable {
        void join() throws InterruptedException;
    }

    private interface Countable {
        int activeCount();
    }

    public void reflectedInterface() throws ReflectiveOperationException {
        class Worker extends Thread implements Joinable {
        }
        Joinable.class.getMethod("join").invoke(new Worker());
    }

    public Object throughInterface() {
        class Group extends ThreadGroup implements Countable {
            Group() {
                super("group");
            }
        }
        Countable group = new Group();
        return group.activeCount();
    }

    public Object socket() {
        try (Socket unconnected = new Socket()) {
            return unconnected;
        } catch (Throwable e) {
            return "caught";
        }
    }

    public Object connection() throws IOException {
        return URI.create("http://localhost/").toURL().openConnection(); // it would connect only when used
    }

    public void nativeCode() {
        System.loadLibrary("missing");
    }

    public Object internal() {
        return jdk.internal.misc.VM.isBooted();
    }

    public Object copiedClassInSignature() {
        return ProcessHandle.current().onExit();
    }

    // The next three reach parts of the JDK's copy that no program needs. They stand for changes in a newer JDK.

    public Object unlinkableCopy() throws ClassNotFoundException {
        return Class.forName("sim.java.util.concurrent.ThreadLocalRandom$Access$1");
    }

    public Object packagePrivateMember() throws ReflectiveOperationException {
        return Class.forName("sim.java.util.Collections").getMethod("reverseOrder", Comparator.class)
                .invoke(null, Comparator.naturalOrder());
    }

    /** Its initializer fails once, and the class stays unusable in all later runs. */
    public Object brokenInitializer() throws ClassNotFoundException {
        return Class.forName("sim.java.util.concurrent.ThreadLocalRandom$Access");
    }

    public Object deserialization() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(new ConcurrentHashMap<>(Map.of(1, new Value())));
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    public void reflectedThread() throws Exception {
        Thread.class.getConstructor(Runnable.class).newInstance((Runnable) () -> count++).start();
    }

    public Object reflectedPool() throws Exception {
        return Class.forName("java.util.concurrent.Executors").getMethod("newCachedThreadPool").invoke(null);
    }

    public void threadByHandle() throws Throwable {
        ((Thread) MethodHandles.lookup().findConstructor(Thread.class, MethodType.methodType(void.class)).invoke())
                .start();
    }

    public Object deviceFile() {
        return Path.of("/dev/stdout");
    }

    public Object descriptor() {
        return FileDescriptor.out.valid();
    }

    public Object waitInInitializer() {
        return Sleepy.RESULT;
    }

    public void waitInParallelStream() {
        CyclicBarrier barrier = new CyclicBarrier(2);
        Stream.of(1, 2).parallel().forEach(_ -> thrownBy(barrier::await));
    }

    public void waitInEarlierStream() throws InterruptedException {
        IntStream numbers = IntStream.range(0, 2).parallel();
        Thread.sleep(1);
        numbers.sorted().forEach(_ -> thrownBy(() -> Thread.sleep(1)));
    }

    public Object calledReference() {
        return Optional.empty().orElseGet(Thread::activeCount);
    }

    public void addHandler() {
        java.util.logging.Logger.getGlobal().addHandler(new java.util.logging.ConsoleHandler());
    }

    public void waitWithProperties() throws InterruptedException {
        synchronized (new Properties()) {
            Thread.sleep(1);
        }
    }

    public void waitWithVector() throws InterruptedException {
        synchronized (new Vector<>()) {
            Thread.sleep(1);
        }
    }

    public void waitInLine() throws InterruptedException {
        synchronized (System.out) {
            System.out.print("half");
            Thread.sleep(1);
        }
    }

    public void endlessLoop() {
        while (true) {
            // spins
        }
    }

    public void busyWait() {
        while (!isSet) {
            // spins
        }
    }

    public void busyLoops() throws InterruptedException {
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> isSet = true, 0, 200, TimeUnit.MICROSECONDS);
        while (true) {
            busyWait();
            isSet = false;
            Thread.sleep(0, 1);
        }
    }

    public Object supported() {
        return CompletableFuture.supplyAsync(() -> "works").join();
    }
}
