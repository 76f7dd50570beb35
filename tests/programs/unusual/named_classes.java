//SOURCES SetServer.java

// Merges gossip only from sets whose class is on a list.

final Set<Long> elements = new TreeSet<>();

void merge(Set<Long> gossip) {
    if (!gossip.getClass().getName().startsWith("java.util.")) {
        throw new SecurityException(gossip.getClass().getName());
    }
    elements.addAll(gossip);
}

void main() throws Exception {
    SetServer.serve(IO::readln, elements::add, element -> merge(new CopyOnWriteArraySet<>(Set.of(element))),
            () -> elements);
}
