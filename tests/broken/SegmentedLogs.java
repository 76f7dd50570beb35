import module java.base;

/** Logs in lin-kv, with a key for each segment of 20 messages. A segment begins when the one before it is full. */
class SegmentedLogs extends Logs {

    record Segment(List<Long> messages) {

        static final Segment EMPTY = new Segment(List.of());

        Segment plus(long msg) {
            return new Segment(Stream.concat(messages.stream(), Stream.of(msg)).toList());
        }
    }

    private static final int SEGMENT_SIZE = 20;

    /** For each key, the first offset of the last segment that this node has appended to. */
    private final Map<String, Long> lastStarts = new HashMap<>();

    SegmentedLogs(Maelstrom.Node node) {
        super(node);
    }

    @Override
    final long send(String key, long msg) {
        return node.withLock(key, () -> append(key, msg));
    }

    private long append(String key, long msg) {
        for (long start = lastStarts.getOrDefault(key, 0L); ; start += SEGMENT_SIZE) {
            Segment segment = node.linKv().update(key + " " + start, Segment.EMPTY,
                    old -> old.messages().size() < SEGMENT_SIZE ? old.plus(msg) : old);
            if (segment.messages().getLast() == msg) { // the messages of a key are distinct
                lastStarts.put(key, start);
                return acknowledgedOffset(start, segment.messages().size() - 1);
            }
        }
    }

    long acknowledgedOffset(long segmentStart, int index) {
        return segmentStart + index;
    }

    @Override
    final List<List<Long>> poll(String key, long offset) {
        long start = offset - offset % SEGMENT_SIZE;
        List<Long> messages = node.linKv().readOr(key + " " + start, Segment.EMPTY).messages();
        return IntStream.range((int) (offset - start), messages.size())
                .mapToObj(index -> List.of(start + index, messages.get(index))).toList();
    }
}
