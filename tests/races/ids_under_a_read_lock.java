//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES Server.java
// level: 2
// Several threads can hold a read lock at once.

final Server server = new Server();
final ReadWriteLock locks = new ReentrantReadWriteLock();
long count;

void main() {
    server.answer("generate", _ -> Map.of("id", server.id + "-" + next()));
    server.serve(CompletableFuture::runAsync);
}

long next() {
    Lock lock = locks.readLock(); // fix: Lock lock = locks.writeLock();
    lock.lock();
    try {
        return ++count;
    } finally {
        lock.unlock();
    }
}
