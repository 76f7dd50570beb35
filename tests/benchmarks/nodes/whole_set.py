#!/usr/bin/env python3
"""A naive solution of 3c and 3d: a thread sends all that the node knows to every peer, every 400 ms."""
import json
import sys
import threading
import time

INTERVAL_SECONDS = 0.4


class Node:
    def __init__(self):
        self.lock = threading.Lock()  # guards the fields and stdout
        self.name = None
        self.peers = []
        self.seen = set()

    def send(self, receiver, body):
        print(json.dumps({"src": self.name, "dest": receiver, "body": body}), flush=True)

    def reply(self, request, **fields):
        body = request["body"]
        self.send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})

    def handle(self, message):
        body = message["body"]
        if body["type"] == "init":
            self.name = body["node_id"]
            self.peers = [name for name in body["node_ids"] if name != self.name]
            self.reply(message)
        elif body["type"] == "topology":
            self.reply(message)
        elif body["type"] == "broadcast":
            self.seen.add(body["message"])
            self.reply(message)
        elif body["type"] == "read":
            self.reply(message, messages=list(self.seen))
        elif body["type"] == "state":
            self.seen.update(body["values"])

    def gossip_forever(self):
        while True:
            time.sleep(INTERVAL_SECONDS)
            with self.lock:
                for peer in self.peers:
                    self.send(peer, {"type": "state", "values": list(self.seen)})


node = Node()
threading.Thread(target=node.gossip_forever, daemon=True).start()
for line in sys.stdin:
    with node.lock:
        node.handle(json.loads(line))
