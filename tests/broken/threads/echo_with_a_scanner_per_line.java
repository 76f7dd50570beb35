//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
// level: 1
//
// The bug: each request is read with a new Scanner. If two lines arrive together, the second stays in the old Scanner.

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final JsonMapper json = new JsonMapper();

void main() {
    while (true) {
        Scanner input = new Scanner(System.in);
        if (!input.hasNextLine()) {
            return;
        }
        answer(json.readTree(input.nextLine()));
    }
}

void answer(JsonNode request) {
    JsonNode body = request.get("body");
    Map<String, Object> reply = new TreeMap<>();
    reply.put("type", body.get("type").asString() + "_ok");
    reply.put("in_reply_to", body.get("msg_id"));
    if (body.has("echo")) {
        reply.put("echo", body.get("echo"));
    }
    IO.println(json.writeValueAsString(Map.of("src", request.get("dest"), "dest", request.get("src"), "body", reply)));
}
