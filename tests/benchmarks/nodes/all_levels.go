// A plain node for levels 2, 3d, 5 and 6, for the benchmarks.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type fields = map[string]any

type register struct {
	Number int
	Node   string
	Value  any
}

type body struct {
	Type      string
	MsgID     int      `json:"msg_id"`
	InReplyTo int      `json:"in_reply_to"`
	NodeID    string   `json:"node_id"`
	NodeIDs   []string `json:"node_ids"`
	Message   int
	Key       string
	Msg       int
	Keys      []string
	Offsets   map[string]int
	Txn       [][3]any
	Registers map[int]register
}

type request struct {
	client string
	msgID  int
}

var (
	lock      sync.Mutex
	out       = json.NewEncoder(os.Stdout)
	me        string
	nodes     []string
	count     int // of ids, forwarded requests and transactions (a Lamport clock)
	values    = []int{}
	logs      = map[string][][2]int{}
	committed = map[string]int{}
	registers = map[int]register{}
	forwarded = map[int]request{}
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func send(to string, message fields) {
	must(out.Encode(fields{"src": me, "dest": to, "body": message}))
}

// forward sends a body on, with another number in one field.
func forward(to string, raw []byte, field string, number int) {
	var parts map[string]json.RawMessage
	must(json.Unmarshal(raw, &parts))
	message := fields{}
	for name, part := range parts {
		message[name] = part
	}
	message[field] = number
	send(to, message)
}

func tellPeers(message fields) {
	for _, node := range nodes {
		if node != me {
			send(node, message)
		}
	}
}

func gossip() {
	for range time.Tick(500 * time.Millisecond) {
		lock.Lock()
		if len(registers) > 0 {
			tellPeers(fields{"type": "copy", "registers": registers})
		}
		lock.Unlock()
	}
}

func kafka(b body) fields {
	switch b.Type {
	case "send":
		offset := len(logs[b.Key])
		logs[b.Key] = append(logs[b.Key], [2]int{offset, b.Msg})
		return fields{"offset": offset}
	case "poll":
		found := fields{}
		for key, start := range b.Offsets {
			if start < len(logs[key]) {
				found[key] = logs[key][start:]
			}
		}
		return fields{"msgs": found}
	case "commit_offsets":
		for key, offset := range b.Offsets {
			committed[key] = max(offset, committed[key])
		}
		return fields{}
	}
	found := fields{}
	for _, key := range b.Keys {
		if offset, ok := committed[key]; ok {
			found[key] = offset
		}
	}
	return fields{"offsets": found}
}

// handle returns the fields of the reply, or nil if there is none yet.
func handle(from string, b body, raw []byte) fields {
	count++
	switch {
	case b.InReplyTo != 0:
		waiting := forwarded[b.InReplyTo]
		delete(forwarded, b.InReplyTo)
		forward(waiting.client, raw, "in_reply_to", waiting.msgID)
	case b.Type == "init":
		me, nodes = b.NodeID, b.NodeIDs
		return fields{}
	case b.Type == "generate":
		return fields{"id": fmt.Sprint(me, "-", count)}
	case b.Type == "topology":
		return fields{}
	case b.Type == "broadcast":
		values = append(values, b.Message)
		tellPeers(fields{"type": "news", "message": b.Message})
		return fields{}
	case b.Type == "news":
		values = append(values, b.Message)
	case b.Type == "read":
		return fields{"messages": values}
	case b.Type == "txn":
		for i, op := range b.Txn {
			key := int(op[1].(float64))
			if op[0] == "w" {
				registers[key] = register{count, me, op[2]}
			}
			b.Txn[i][2] = registers[key].Value
		}
		return fields{"txn": b.Txn}
	case b.Type == "copy":
		for key, theirs := range b.Registers {
			if ours := registers[key]; theirs.Number > ours.Number ||
				theirs.Number == ours.Number && theirs.Node > ours.Node {
				registers[key] = theirs
			}
			count = max(count, theirs.Number)
		}
	case me == nodes[0]:
		return kafka(b)
	default:
		forwarded[count] = request{from, b.MsgID}
		forward(nodes[0], raw, "msg_id", count)
	}
	return nil
}

func main() {
	go gossip()
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<26)
	for lines.Scan() {
		var message struct {
			Src  string
			Body json.RawMessage
		}
		var b body
		must(json.Unmarshal(lines.Bytes(), &message))
		must(json.Unmarshal(message.Body, &b))
		lock.Lock()
		if reply := handle(message.Src, b, message.Body); reply != nil {
			reply["type"], reply["in_reply_to"] = b.Type+"_ok", b.MsgID
			send(message.Src, reply)
		}
		lock.Unlock()
	}
}
