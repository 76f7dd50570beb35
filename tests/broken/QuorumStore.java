import module java.base;

/**
 * Registers without cas, in which each operation asks a quorum and then tells one (Attiya, Bar-Noy and Dolev). A quorum
 * is a node and half of its peers, which is a majority only if the number of nodes is odd. Scripts add their bugs.
 */
class QuorumStore {

    record Read(int key) {
    }

    record ReadOk(int value) {
    }

    record Write(int key, int value) {
    }

    record WriteOk() {
    }

    /** Offers a version to a peer, which replies with the newest one that it has. */
    record Offer(int key, Version version) {
    }

    record OfferOk(Version version) {
    }

    record Version(long number, int value) {
        static final Version NONE = new Version(0, 0);
    }

    private static final Comparator<Version> AGE = Comparator.comparingLong(Version::number)
            .thenComparingInt(Version::value);

    final Maelstrom.Node node;
    private final Map<Integer, Version> versions = new HashMap<>();

    QuorumStore(Maelstrom.Node node) {
        this.node = node;
        node.on(Offer.class, offer -> new OfferOk(learn(offer.key(), offer.version())));
        node.on(Read.class, request -> {
            Version newest = exchange(request.key(), Version.NONE);
            if (newest.equals(Version.NONE)) {
                throw new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "no such key");
            }
            exchange(request.key(), newest);
            return new ReadOk(newest.value());
        });
        node.on(Write.class, request -> {
            exchange(request.key(), new Version(exchange(request.key(), Version.NONE).number() + 1, request.value()));
            return new WriteOk();
        });
    }

    private Version learn(int key, Version version) {
        return versions.merge(key, version, BinaryOperator.maxBy(AGE));
    }

    /** Offers a version to all, and returns the newest one of a quorum. */
    private Version exchange(int key, Version version) {
        learn(key, version);
        Set<String> answered = new HashSet<>();
        node.peers().forEach(peer -> node.after(0, () -> {
            try {
                learn(key, node.rpc(peer, new Offer(key, version), OfferOk.class).version());
                answered.add(peer);
            } catch (Maelstrom.RpcError e) {
                node.log(peer + " is silent");
            }
        }));
        if (!node.waitUntil(() -> answered.size() >= node.peers().size() / 2, 300)) {
            withoutQuorum();
        }
        return versions.get(key);
    }

    void withoutQuorum() {
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "no quorum");
    }
}
