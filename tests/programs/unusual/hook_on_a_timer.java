//SOURCES SetServer.java

// Renews a shutdown hook every second, and exits if the old one was missing.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    Thread hook = new Thread(System.err::flush);
    Runtime.getRuntime().addShutdownHook(hook);
    Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> {
        if (!Runtime.getRuntime().removeShutdownHook(hook)) {
            System.exit(9);
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }, 1, 1, TimeUnit.SECONDS);
    SetServer.serve(elements::add, () -> elements);
}
