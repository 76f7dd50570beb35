#!/usr/bin/env python3
"""kafka: a log of messages for each key. Offsets grow along a log; they may have gaps.

Test it:      maelstrom test --bin kafka.py
Its messages: maelstrom help kafka
"""

# test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000

import json
import sys

UNKNOWN = {"type": "error", "code": 10, "text": "no handler for this type"}
TODO = {"type": "error", "code": 10, "text": "TODO"}  # tells the client that nothing has happened

node_id = None  # this node's name
node_ids = []  # the names of all nodes


def send(dest, body):
    """Sends a message to a node. The network may lose it without telling anyone."""
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def log(text):
    """Writes to stderr, because stdout is for messages only."""
    print(text, file=sys.stderr, flush=True)


# Each handler takes a request and its sender, and returns the body of the reply, or None.


def on_send(request, src):
    # > {"type": "send", "msg_id": 1, "key": "k1", "msg": 9}
    # < {"type": "send_ok", "in_reply_to": 1, "offset": 1000}
    return TODO


def on_poll(request, src):
    # > {"type": "poll", "msg_id": 2, "offsets": {"k1": 1000, "k2": 0}}
    # < {"type": "poll_ok", "in_reply_to": 2, "msgs": {"k1": [[1000, 9], [1001, 5]]}}
    return TODO


def on_commit_offsets(request, src):
    # > {"type": "commit_offsets", "msg_id": 3, "offsets": {"k1": 1000}}
    # < {"type": "commit_offsets_ok", "in_reply_to": 3}
    return TODO


def on_list_committed_offsets(request, src):
    # > {"type": "list_committed_offsets", "msg_id": 4, "keys": ["k1", "k2"]}
    # < {"type": "list_committed_offsets_ok", "in_reply_to": 4, "offsets": {"k1": 1000}}
    return TODO


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    if request["type"] == "init":
        node_id, node_ids = request["node_id"], request["node_ids"]
        reply = {"type": "init_ok"}
    else:
        handler = globals().get("on_" + request["type"])
        reply = handler(request, message["src"]) if handler else UNKNOWN
    if reply is not None and "msg_id" in request:
        send(message["src"], {**reply, "in_reply_to": request["msg_id"]})
