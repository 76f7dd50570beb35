//JAVA 25+
//SOURCES ../../bench/spec/WorkloadSpec.java ../../bench/spec/LinearizableSpec.java

import module java.base;
import bench.spec.LinearizableSpec;

/**
 * Clients read and write registers, while an operator replaces the members of the group. The first three nodes begin as
 * members, and may be removed. The others are spares, and may be added. So no node returns, which MicroRaft forbids.
 */
class MembersWorkload implements LinearizableSpec<Optional<Long>> {
    record Write(long key, long value) {}
    record WriteOk() {}
    record Read(long key) {}
    record ReadOk(long value) {}

    record ListMembers() implements Unmodeled {}
    record ListMembersOk(long index, List<String> members) {}
    record AddMember(String node, long index) implements Unmodeled {}
    record AddMemberOk() {}
    record RemoveMember(String node, long index) implements Unmodeled {}
    record RemoveMemberOk() {}

    static final List<String> FOUNDERS = List.of("n0", "n1", "n2");
    static final int MIN_MEMBERS = 2;
    static final int SESSIONS_PER_CHANGE = 20;
    static final int KEY_DOES_NOT_EXIST = 20;

    @Override
    public void session(Client client) {
        if (client.random().nextInt(SESSIONS_PER_CHANGE) == 0) {
            changeMembers(client);
        } else {
            client.call(client.oneOf(List.of(new Write(client.key(), client.number()), new Read(client.key()))));
        }
    }

    /** The change fails unless the members are still those that the operator has seen. */
    void changeMembers(Client client) {
        ListMembersOk group = client.call(new ListMembers()).reply(ListMembersOk.class);
        List<Record> changes = new ArrayList<>();
        for (String node : client.nodes()) {
            boolean isInGroup = group.members().contains(node);
            if (!FOUNDERS.contains(node) && !isInGroup) {
                changes.add(new AddMember(node, group.index()));
            } else if (FOUNDERS.contains(node) && isInGroup && group.members().size() > MIN_MEMBERS) {
                changes.add(new RemoveMember(node, group.index()));
            }
        }
        if (changes.isEmpty()) {
            return;
        }
        Call change = client.call(client.oneOf(changes));
        sometimes(change.reply() instanceof AddMemberOk, "a member is added");
        sometimes(change.reply() instanceof RemoveMemberOk, "a member is removed");
        sometimes(change.outcome() == Outcome.UNKNOWN, "a change has an unknown outcome");
    }

    /** Only a node that is certainly a member must serve. */
    @Override
    public boolean isMember(String node, List<Call> calls) {
        boolean isMember = FOUNDERS.contains(node);
        for (Call call : calls) {
            if (call.request() instanceof AddMember add && add.node().equals(node) && call.outcome() == Outcome.OK) {
                isMember = true;
            } else if (call.request() instanceof RemoveMember remove && remove.node().equals(node)) {
                isMember &= call.outcome() == Outcome.FAILED;
            }
        }
        return isMember;
    }

    /** The group must still accept a write, whatever its members are now. */
    @Override
    public void finish(Client client, List<Call> calls) {
        client.call(new Write(-client.number(), client.number())).reply(WriteOk.class);
    }

    @Override
    public Optional<Long> initial() {
        return Optional.empty();
    }

    @Override
    public Step<Optional<Long>> step(Optional<Long> state, Record request) {
        if (request instanceof Write(_, long value)) {
            return new Step<>(Optional.of(value), new WriteOk());
        }
        return state.isPresent() ? new Step<>(state, new ReadOk(state.get())) : null;
    }

    /** The model does not judge errors, so this looks for a key that is missing after a write. */
    @Override
    public void check(List<Call> calls, List<Call> finals) {
        Map<Long, Call> firstWrites = new HashMap<>();
        for (Call call : calls) {
            if (call.request() instanceof Write(long key, _) && call.outcome() == Outcome.OK) {
                firstWrites.putIfAbsent(key, call);
            }
            boolean isMissing = Objects.equals(call.error(), KEY_DOES_NOT_EXIST);
            if (isMissing && call.request() instanceof Read(long key) && firstWrites.get(key) instanceof Call write) {
                require(call.began() <= write.ended(), "The key " + key + " is lost", List.of(write, call));
            }
        }
    }
}
