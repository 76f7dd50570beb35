import module java.base;
import io.microraft.RaftEndpoint;

/** The address of a node for MicroRaft. It is only a name, such as {@code n0}, so there is no host to look up. */
record Peer(String name) implements RaftEndpoint {

    @Override
    public Object getId() {
        return name;
    }

    /** The library's log shows this. */
    @Override
    public String toString() {
        return name;
    }

    static String nameOf(RaftEndpoint endpoint) {
        return (String) endpoint.getId();
    }

    static List<String> names(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(Peer::nameOf).toList();
    }

    static List<RaftEndpoint> endpoints(List<String> names) {
        return names.stream().<RaftEndpoint>map(Peer::new).toList();
    }
}
