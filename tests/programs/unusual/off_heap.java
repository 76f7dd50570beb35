//SOURCES SetServer.java

// Keeps its elements outside the heap, in a segment that a scoped value names.

final ScopedValue<MemorySegment> segment = ScopedValue.newInstance();
long size;

List<Long> read() {
    return LongStream.range(0, size).mapToObj(i -> segment.get().getAtIndex(ValueLayout.JAVA_LONG, i)).toList();
}

void main() throws Exception {
    ScopedValue.where(segment, Arena.ofAuto().allocate(ValueLayout.JAVA_LONG, 100_000)).call(() -> {
        SetServer.serve(element -> segment.get().setAtIndex(ValueLayout.JAVA_LONG, size++, element), this::read);
        return null;
    });
}
