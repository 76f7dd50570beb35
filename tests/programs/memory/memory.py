#!/usr/bin/env python3
"""Serves every workload from memory, and tells other nodes nothing. See Memory.java."""
import json
import sys

KEY_DOES_NOT_EXIST, PRECONDITION_FAILED = 20, 22

has_topology, total = False, 0
elements, values, logs, committed = [], {}, {}, {}


def execute(kind, key, value):
    if kind == "r":
        return [kind, key, values.get(key)]
    values[key] = value if kind == "w" else values.get(key, []) + [value]
    return [kind, key, value]


def handle(request):
    """Returns the fields of the reply."""
    global has_topology, total
    match request:
        case {"type": "echo", "echo": echo}:
            return {"echo": echo}
        case {"type": "generate"}:
            total += 1
            return {"id": total}
        case {"type": "topology"}:
            has_topology = True
        case {"type": "broadcast", "message": element} | {"type": "add", "element": element}:
            elements.append(element)
        case {"type": "add", "delta": delta}:
            total += delta
        case {"type": "read" | "cas", "key": key} if key not in values:
            return {"type": "error", "code": KEY_DOES_NOT_EXIST}
        case {"type": "read", "key": key}:
            return {"value": values[key]}
        case {"type": "read"}:
            return {"messages": elements} if has_topology else {"value": elements if "g-set" in sys.argv else total}
        case {"type": "cas", "key": key, "from": expected} if values[key] != expected:
            return {"type": "error", "code": PRECONDITION_FAILED}
        case {"type": "write", "key": key, "value": value} | {"type": "cas", "key": key, "to": value}:
            values[key] = value
        case {"type": "send", "key": key, "msg": msg}:
            log = logs.setdefault(key, [])
            log.append([len(log), msg])
            return {"offset": len(log) - 1}
        case {"type": "poll", "offsets": offsets}:
            return {"msgs": {key: logs.get(key, [])[start:] for key, start in offsets.items()}}
        case {"type": "commit_offsets", "offsets": offsets}:
            committed.update({key: max(offset, committed.get(key, 0)) for key, offset in offsets.items()})
        case {"type": "list_committed_offsets", "keys": keys}:
            return {"offsets": {key: committed[key] for key in keys if key in committed}}
        case {"type": "txn", "txn": steps}:
            return {"txn": [execute(*step) for step in steps]}
    return {}


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **handle(body)}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
