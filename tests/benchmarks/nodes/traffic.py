#!/usr/bin/env python3
"""A broadcast or counter node whose argument says how it replicates. See traffic.java."""
import itertools
import json
import sys
import threading
import time

mode = sys.argv[1]
lock = threading.Lock()
values, peers, ids = set(), [], itertools.count()
me, is_broadcast = None, False


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def gossip(period, state):
    while True:
        time.sleep(period)
        with lock:
            for peer in peers:
                send(peer, type="gossip", values=list(state))  # ticks


def learn(value):
    values.add(value)
    if mode == "storm":
        for peer in peers:
            send(peer, type="forward", value=value)  # forwards
    elif mode == "leak":
        threading.Thread(target=gossip, args=[0.1, [value]]).start()


def handle(body):
    global me, is_broadcast
    kind = body["type"]
    if kind == "init":
        me = body["node_id"]
        peers.extend(node for node in body["node_ids"] if node != me)
        threading.Thread(target=gossip, args=[0.5, values]).start()
    elif kind == "topology":
        is_broadcast = True
    elif kind == "broadcast":
        learn(body["message"])
    elif kind == "add":
        learn((next(ids) * 100 + int(me[1:])) * 10 + body["delta"])
    elif kind == "forward":
        learn(body["value"])
    elif kind == "gossip":
        values.update(body["values"])
    elif kind == "read":
        return {"messages": list(values)} if is_broadcast else {"value": sum(value % 10 for value in values)}
    return {}


for message in map(json.loads, sys.stdin):
    with lock:
        request = message["body"]
        reply = handle(request)
        if "msg_id" in request:
            send(message["src"], type=request["type"] + "_ok", in_reply_to=request["msg_id"], **reply)
