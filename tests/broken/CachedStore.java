import module java.base;

/** A key-value store that caches 200 registers, and moves the oldest to an archive to make room for another. */
class CachedStore extends LedStore {

    private static final int CAPACITY = 200;

    private final SequencedSet<Object> cachedKeys = new LinkedHashSet<>();
    private final Map<Object, Object> archive = new HashMap<>();

    CachedStore(Maelstrom.Node node) {
        super(node);
    }

    @Override
    final ReadOk read(Read request) {
        return archive.containsKey(request.key()) ? new ReadOk(archive.get(request.key())) : super.read(request);
    }

    @Override
    final void set(Object key, Object value) {
        archive.remove(key);
        values.put(key, value);
        cachedKeys.add(key);
        if (cachedKeys.size() > CAPACITY) {
            evict(cachedKeys.removeFirst());
        }
    }

    void evict(Object key) {
        archive.put(key, values.remove(key));
    }
}
