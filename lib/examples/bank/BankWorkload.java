//JAVA 25+
//SOURCES ../../bench/spec/WorkloadSpec.java

import module java.base;
import bench.spec.WorkloadSpec;

/** Each node owns one account, which starts with 100. Transfers must not change the total. */
class BankWorkload implements WorkloadSpec {
    record Transfer(String to, long amount) {}
    record TransferOk() {}
    record Balance() {}
    record BalanceOk(long balance) {}

    public Record request(Client client) {
        List<String> others = client.nodes().stream().filter(node -> !node.equals(client.node())).toList();
        return new Transfer(client.oneOf(others), client.random().nextInt(1, 10));
    }

    public List<Record> finalRequests() {
        return List.of(new Balance());
    }

    public void check(List<Call> calls, List<Call> finals) {
        long total = finals.stream().mapToLong(call -> call.reply(BalanceOk.class).balance()).sum();
        long expected = 100L * finals.size();
        require(total == expected, "The balances add up to " + total + ", not to " + expected, finals);
    }
}
