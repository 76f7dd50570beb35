//JAVA 25+
//SOURCES Request.java

// test: -w unique-ids --node-count 1 --concurrency 4 --time-limit 1 --rate 200
//
// Threads that share a counter, so the history depends on their schedule. With the argument "buggy", a thread returns
// the value that it has read before a wait.

static final int THREADS = 4;
static final int MAX_WAIT_MILLIS = 20;

final AtomicLong counter = new AtomicLong();

void main(String... args) {
    boolean isBuggy = List.of(args).contains("buggy");
    new Request(IO.readln()).reply("init_ok");
    try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
        while (IO.readln() instanceof String line) {
            pool.submit(() -> {
                long before = counter.get();
                Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_WAIT_MILLIS));
                long own = counter.getAndIncrement();
                new Request(line).reply("generate_ok", "id", isBuggy ? before : own);
                return null;
            });
        }
    }
}
