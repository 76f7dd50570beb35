///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../Maelstrom.java

// A bank. Each node owns one account, and sends a credit again until the receiver confirms it. A credit has an id, so
// the receiver books it only once. The accounts are in memory, so they do not survive a kill.
//
// test: -w BankWorkload.java --node-count 3 --nemesis partition

record Transfer(String to, long amount) {}
record TransferOk() {}
record Balance() {}
record BalanceOk(long balance) {}
record Credit(String id, long amount) {}
record CreditOk() {}

Maelstrom.Node node;
long balance = 100;
long sentCredits;
final Set<String> bookedIds = new HashSet<>();

TransferOk transfer(Transfer request) {
    if (balance < request.amount()) {
        throw new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "insufficient funds");
    }
    balance -= request.amount();
    sentCredits++;
    Credit credit = new Credit(node.id() + "-" + sentCredits, request.amount());
    node.after(0, () -> deliver(request.to(), credit));
    return new TransferOk();
}

void deliver(String peer, Credit credit) {
    while (true) {
        try {
            node.rpc(peer, credit, CreditOk.class);
            return;
        } catch (Maelstrom.RpcError _) {
            // The credit or its confirmation is lost, so try again.
        }
    }
}

CreditOk book(Credit credit) {
    if (bookedIds.add(credit.id())) {
        balance += credit.amount();
    }
    return new CreditOk();
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        node.on(Transfer.class, this::transfer);
        node.on(Credit.class, this::book);
        node.on(Balance.class, _ -> new BalanceOk(balance));
    });
}
