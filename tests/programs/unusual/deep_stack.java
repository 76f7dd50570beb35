//SOURCES SetServer.java

// Recurses deeply on a thread with a large stack.

final Set<Long> elements = new TreeSet<>();

long descend(long value, int depth) {
    return depth == 0 ? value : descend(value + 1, depth - 1) - 1;
}

void main() throws Exception {
    SetServer.serve(element -> {
        Thread deep = new Thread(null, () -> elements.add(descend(element, 200_000)), "deep", 1L << 28);
        deep.start();
        deep.join();
    }, () -> elements);
}
