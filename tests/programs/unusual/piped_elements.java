//SOURCES SetServer.java

// Passes each element through a pipe.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    PipedOutputStream pipe = new PipedOutputStream();
    DataInputStream in = new DataInputStream(new PipedInputStream(pipe));
    SetServer.serve(element -> {
        new DataOutputStream(pipe).writeLong(element);
        elements.add(in.readLong());
    }, () -> elements);
}
