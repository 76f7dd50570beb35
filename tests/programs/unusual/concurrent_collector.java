//SOURCES SetServer.java

// Relies on the class of the map that a collector makes.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    SetServer.serve(elements::add, () -> {
        Map<Long, Long> copy = elements.stream().collect(Collectors.toConcurrentMap(each -> each, each -> each));
        return copy instanceof ConcurrentHashMap ? copy.keySet() : List.of();
    });
}
