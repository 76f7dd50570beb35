#!/usr/bin/env node
// kafka: a log of messages for each key. Offsets grow along a log; they may have gaps.
//
// Test it:      maelstrom test --bin kafka.js
// Its messages: maelstrom help kafka
//
// test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000

const TODO = { type: "error", code: 10, text: "TODO" }; // tells the client that nothing has happened

let nodeId; // this node's name
let nodeIds = []; // the names of all nodes

/** Sends a message to a node. The network may lose it without telling anyone. */
function send(dest, body) {
  process.stdout.write(JSON.stringify({ src: nodeId, dest, body }) + "\n");
}

/** Writes to stderr, because stdout is for messages only. */
function log(text) {
  process.stderr.write(text + "\n");
}

/** Each handler takes a request and its sender, and returns the body of the reply, or nothing. */
const handlers = {
  init(request) {
    nodeId = request.node_id;
    nodeIds = request.node_ids;
    return { type: "init_ok" };
  },

  // > {"type": "send", "msg_id": 1, "key": "k1", "msg": 9}
  // < {"type": "send_ok", "in_reply_to": 1, "offset": 1000}
  send(request, src) {
    return TODO;
  },

  // > {"type": "poll", "msg_id": 2, "offsets": {"k1": 1000, "k2": 0}}
  // < {"type": "poll_ok", "in_reply_to": 2, "msgs": {"k1": [[1000, 9], [1001, 5]]}}
  poll(request, src) {
    return TODO;
  },

  // > {"type": "commit_offsets", "msg_id": 3, "offsets": {"k1": 1000}}
  // < {"type": "commit_offsets_ok", "in_reply_to": 3}
  commit_offsets(request, src) {
    return TODO;
  },

  // > {"type": "list_committed_offsets", "msg_id": 4, "keys": ["k1", "k2"]}
  // < {"type": "list_committed_offsets_ok", "in_reply_to": 4, "offsets": {"k1": 1000}}
  list_committed_offsets(request, src) {
    return TODO;
  },
};

require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  const handler = handlers[body.type];
  const reply = handler ? handler(body, src) : { type: "error", code: 10, text: "no such handler" };
  if (reply && "msg_id" in body) {
    send(src, { ...reply, in_reply_to: body.msg_id });
  }
}).on("close", () => process.exit(0));
