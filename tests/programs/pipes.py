"""A node for echo that moves more through its pipes than they hold, and logs what it can see of them.

It sends each request to its peers in messages of several sizes, and writes to stdout by another number.
"""
import json
import os
import select
import sys

out = os.dup(1)
os.dup2(2, 1)
os.set_blocking(out, False)
peers = []


def send(src, dest, body):
    line = (json.dumps({"src": src, "dest": dest, "body": body}) + "\n").encode()
    assert select.select([], [out], [], 0)[1], "stdout is not writable"
    assert os.write(out, line) == len(line), "stdout took only a part"


def handle(src, dest, body):
    if body["type"] == "padding":
        assert body["text"] == "x" * body["size"]
        return
    if body["type"] == "init":
        peers.extend(peer for peer in body["node_ids"] if peer != dest)
    for peer in peers if body["type"] == "echo" else []:
        for size in [100_000] + [2_100] * 30:
            send(dest, peer, {"type": "padding", "size": size, "text": "x" * size})
    print("log " * 2_500, file=sys.stderr)
    send(dest, src, {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")})


def read(count):
    if count % 2:
        return os.read(0, 50_000)
    parts = [bytearray(3_000), bytearray(20_000)]
    size = os.readv(0, parts)
    return b"".join(parts)[:size]


rest = b""
for count in range(sys.maxsize):
    select.select([0], [], [])
    data = read(count)
    if not data:
        break
    print("read", len(data), file=sys.stderr)
    *lines, rest = (rest + data).split(b"\n")
    for line in lines:
        message = json.loads(line)
        handle(message["src"], message["dest"], message["body"])
