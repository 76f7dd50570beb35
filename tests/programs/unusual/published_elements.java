//SOURCES SetServer.java

// Publishes each element to a subscriber, which meets the publisher at a phaser.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    Phaser stored = new Phaser(2);
    SubmissionPublisher<Long> publisher = new SubmissionPublisher<>();
    publisher.consume(element -> {
        elements.add(element);
        stored.arrive();
    });
    SetServer.serve(element -> {
        publisher.submit(element);
        stored.arriveAndAwaitAdvance();
    }, () -> elements);
}
