//SOURCES SetServer.java

// Looks at the first byte of stdin, and puts it back.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    System.in.mark(1);
    if (System.in.read() == '{') {
        System.in.reset();
    }
    SetServer.serve(elements::add, () -> elements);
}
