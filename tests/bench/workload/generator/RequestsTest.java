import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.history.format.Edn;
import bench.net.nemesis.Fates.Latency;
import bench.workload.ClientStep;
import bench.workload.ClientStep.MalformedReply;
import bench.workload.Settings;
import bench.workload.Workload.Client;
import bench.workload.Workloads;
import bench.workload.generator.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What clients ask for an operation, and what they make of a reply. */
class RequestsTest {

    private static Client client(String workload) {
        Settings settings = new Settings(List.of("n0"), 2, Latency.NONE, "grid", null, 4, 16, List.of(), 0, Set.of());
        return Workloads.create(workload, settings).client();
    }

    /** Performs an operation on a node that gives these replies, and returns the requests and the result. */
    private static String perform(Client client, String operation, String... replies) {
        String[] words = operation.split(" ", 2);
        Iterator<String> next = List.of(replies).iterator();
        List<String> events = new ArrayList<>();
        ClientStep action = client.invoke(new Invocation(words[0], Edn.read(words[1])));
        while (action instanceof ClientStep.Ask ask) {
            events.add(ask.request().toString().replace('"', '\''));
            action = ask.take((ObjectNode) JsonMapper.shared().readTree(next.next().replace('\'', '"')));
        }
        events.add(Edn.write(((ClientStep.Done) action).value()).replace('"', '\''));
        return String.join(" ", events);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
"""
echo       | echo "hi"     | {'type':'echo','echo':'hi'} {:type 'echo_ok', :echo 'hi', :in_reply_to 1} | \
{'type':'echo_ok','echo':'hi','in_reply_to':1}
unique-ids | generate nil  | {'type':'generate'} {'a' [1.5 true nil]} | \
{'type':'generate_ok','id':{'a':[1.5,true,null]}}
broadcast  | broadcast 7   | {'type':'broadcast','message':7} 7    | {'type':'broadcast_ok','msg_id':4}
broadcast  | read nil      | {'type':'read'} [7 1]                 | {'type':'read_ok','messages':[7,1]}
g-set      | add 7         | {'type':'add','element':7} 7          | {'type':'add_ok'}
g-set      | read nil      | {'type':'read'} []                    | {'type':'read_ok','value':null}
pn-counter | add -3        | {'type':'add','delta':-3} -3          | {'type':'add_ok'}
g-counter  | read nil      | {'type':'read'} 9                     | {'type':'read_ok','value':9}
lin-kv     | read [3 nil]  | {'type':'read','key':3} [3 4]         | {'type':'read_ok','value':4}
lin-kv     | write [3 4]   | {'type':'write','key':3,'value':4} [3 4] | {'type':'write_ok'}
lin-kv     | cas [3 [4 5]] | {'type':'cas','key':3,'from':4,'to':5} [3 [4 5]] | {'type':'cas_ok'}
txn-rw-register | txn [[:r 5 nil] [:w 5 2]] | \
{'type':'txn','txn':[['r',5,null],['w',5,2]]} [[:r 5 1] [:w 5 2]] | \
{'type':'txn_ok','txn':[['r',5,1],['w',5,2]]}
txn-list-append | txn [[:r 5 nil]] | {'type':'txn','txn':[['r',5,null]]} [[:r 5 [1]]] | \
{'type':'txn_ok','txn':[['r',5,[1]]]}
kafka | poll nil | {'type':'poll','offsets':{}} [[:poll {'7' []}]] | {'type':'poll_ok','msgs':{'7':null}}
""")
    void operationsBecomeRequestsAndRepliesBecomeValues(String workload, String operation, String done, String reply) {
        assertEquals(done, perform(client(workload), operation, reply));
    }

    @Test
    void aClientOfLogsPollsFromWhereItWasAndCommitsWhatItGot() {
        Client client = client("kafka");
        String committed = "{'type':'list_committed_offsets_ok','offsets':{'9':3}}";
        String nothing = "{'type':'poll_ok','msgs':{}}";
        assertEquals(
                "{'type':'list_committed_offsets','keys':['7','9']} ['7' '9']",
                perform(client, "assign [\"7\" \"9\"]", committed));
        assertEquals(
                "{'type':'poll','offsets':{'7':0,'9':0}} {'type':'commit_offsets','offsets':{'7':1}} "
                        + "[[:poll {'7' [[0 1] [1 2]]}]]",
                perform(
                        client,
                        "poll nil",
                        "{'type':'poll_ok','msgs':{'7':[[0,1],[1,2]]}}",
                        "{'type':'commit_offsets_ok'}"));
        assertEquals("{'type':'poll','offsets':{'7':2,'9':0}} [[:poll {}]]", perform(client, "poll nil", nothing));
        perform(client, "assign [\"9\" \"8\"]", committed);
        assertEquals("{'type':'poll','offsets':{'9':0,'8':0}} [[:poll {}]]", perform(client, "poll nil", nothing));
        assertInstanceOf(ClientStep.Crash.class, client.invoke(new Invocation("crash", null)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
"""
broadcast  | {'messages':[]}                             | the type must be "read_ok"
broadcast  | {'type':'read_ok','value':[]}               | the field "messages" is missing in the read_ok
broadcast  | {'type':'read_ok','messages':{}}            | the field "messages" must be an array
broadcast  | {'type':'read_ok','messages':[],'node':'n1'} | \
the field "node" does not belong in the read_ok
pn-counter | {'type':'read_ok','value':3.0}       | the field "value" must be an integer of at most 64 bits
pn-counter | {'type':'read_ok','value':9223372036854775808} | \
the field "value" must be an integer of at most 64 bits
pn-counter | {'type':'read_ok','value':3,'msg_id':'x'}   | the field "msg_id" must be an integer
""")
    void aMalformedReplySaysWhatWasExpectedAndWhatCame(String workload, String reply, String reason) {
        MalformedReply error = assertThrows(MalformedReply.class, () -> perform(client(workload), "read nil", reply));
        assertEquals(reason + ", but the reply is " + reply.replace('\'', '"'), error.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    txn-rw-register | txn [[:r 5 nil]] | {'type':'txn_ok','txn':TXN} | [['r',5]]; [['x',5,1]]; \
                    [['append',5,1]]; 'r'; [5]
                    txn-list-append | txn [[:r 5 nil]] | {'type':'txn_ok','txn':TXN} | [['r',5,1]]
                    kafka | poll nil | {'type':'poll_ok','msgs':MSGS} | []; null; {'7':3}; {'7':[1]}; {'7':[[1]]}; \
                    {'7':[['1',1]]}; {'7':[[0,1,2]]}
                    kafka | send [[:send "7" 1]] | {'type':'send_ok','offset':OFFSET} | '1'
                    kafka | assign ["7"] | {'type':'list_committed_offsets_ok','offsets':OFFSETS} | {'7':null}
                    """)
    void valuesOfOtherShapesAreMalformed(String workload, String operation, String reply, String values) {
        for (String value : values.split("; ")) {
            assertThrows(
                    MalformedReply.class,
                    () -> perform(client(workload), operation, reply.replaceFirst("[A-Z]+", value)),
                    value);
        }
    }
}
