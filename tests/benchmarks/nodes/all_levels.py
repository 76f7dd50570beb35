#!/usr/bin/env python3
"""A plain node for levels 2, 3d, 5 and 6, for the benchmarks."""
import json
import sys
import threading
import time

lock = threading.Lock()
me, nodes = None, []
count = 0  # of ids, forwarded requests and transactions (a Lamport clock)
values, logs, committed, registers, forwarded = [], {}, {}, {}, {}


def send(to, body):
    print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)


def tell_peers(body):
    for node in nodes:
        if node != me:
            send(node, body)


def gossip():
    while True:
        time.sleep(0.5)
        with lock:
            if registers:
                tell_peers({"type": "copy", "registers": [[key, *entry] for key, entry in registers.items()]})


def kafka(kind, body):
    if kind == "send":
        log = logs.setdefault(body["key"], [])
        log.append([len(log), body["msg"]])
        return {"offset": len(log) - 1}
    if kind == "poll":
        return {"msgs": {key: logs[key][start:] for key, start in body["offsets"].items() if key in logs}}
    if kind == "commit_offsets":
        committed.update({key: max(offset, committed.get(key, 0)) for key, offset in body["offsets"].items()})
        return {}
    return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}


def handle(source, body):
    """Returns the fields of the reply, or None if there is none yet."""
    global me, nodes, count
    kind = body["type"]
    count += 1
    if "in_reply_to" in body:
        client, msg_id = forwarded.pop(body["in_reply_to"])
        send(client, {**body, "in_reply_to": msg_id})
    elif kind == "init":
        me, nodes = body["node_id"], body["node_ids"]
        return {}
    elif kind == "generate":
        return {"id": f"{me}-{count}"}
    elif kind == "topology":
        return {}
    elif kind == "broadcast":
        values.append(body["message"])
        tell_peers({"type": "news", "message": body["message"]})
        return {}
    elif kind == "news":
        values.append(body["message"])
    elif kind == "read":
        return {"messages": values}
    elif kind == "txn":
        for op in body["txn"]:
            if op[0] == "w":
                registers[op[1]] = [count, me, op[2]]
            op[2] = registers[op[1]][2] if op[1] in registers else None
        return {"txn": body["txn"]}
    elif kind == "copy":
        for key, *entry in body["registers"]:
            registers[key] = max(entry, registers.get(key, entry))
            count = max(count, entry[0])
    elif me == nodes[0]:
        return kafka(kind, body)
    else:
        forwarded[count] = source, body["msg_id"]
        send(nodes[0], {**body, "msg_id": count})
    return None


threading.Thread(target=gossip, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    with lock:
        reply = handle(message["src"], request)
        if reply is not None:
            send(message["src"], {**reply, "type": request["type"] + "_ok", "in_reply_to": request["msg_id"]})
