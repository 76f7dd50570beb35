//go:build ignore

// kafka: a log of messages for each key. Offsets grow along a log; they may have gaps.
//
// Test it:      maelstrom test --bin kafka.go
// Its messages: maelstrom help kafka
//
// test: -w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000
package main

import (
	"encoding/json"
	"fmt"
	"log" // writes to stderr, because stdout is for messages only
	"os"
)

type body map[string]any

var (
	nodeID  any   // this node's name
	nodeIDs []any // the names of all nodes
)

var TODO = body{"type": "error", "code": 10, "text": "TODO"} // tells the client that nothing has happened

// Sends a message to a node. The network may lose it without telling anyone.
func send(dest any, message body) {
	line, err := json.Marshal(body{"src": nodeID, "dest": dest, "body": message})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(string(line))
}

// Each handler takes a request and its sender, and returns the body of the reply, or nil. They take turns, so they need
// no lock; a goroutine of yours does.
var handlers = map[any]func(request body, src any) body{
	"init": func(request body, src any) body {
		nodeID, nodeIDs = request["node_id"], request["node_ids"].([]any)
		return body{"type": "init_ok"}
	},

	// > {"type": "send", "msg_id": 1, "key": "k1", "msg": 9}
	// < {"type": "send_ok", "in_reply_to": 1, "offset": 1000}
	"send": func(request body, src any) body {
		return TODO
	},

	// > {"type": "poll", "msg_id": 2, "offsets": {"k1": 1000, "k2": 0}}
	// < {"type": "poll_ok", "in_reply_to": 2, "msgs": {"k1": [[1000, 9], [1001, 5]]}}
	"poll": func(request body, src any) body {
		return TODO
	},

	// > {"type": "commit_offsets", "msg_id": 3, "offsets": {"k1": 1000}}
	// < {"type": "commit_offsets_ok", "in_reply_to": 3}
	"commit_offsets": func(request body, src any) body {
		return TODO
	},

	// > {"type": "list_committed_offsets", "msg_id": 4, "keys": ["k1", "k2"]}
	// < {"type": "list_committed_offsets_ok", "in_reply_to": 4, "offsets": {"k1": 1000}}
	"list_committed_offsets": func(request body, src any) body {
		return TODO
	},
}

func main() {
	input := json.NewDecoder(os.Stdin)
	input.UseNumber() // otherwise large numbers would lose their last digits
	for input.More() {
		var message struct {
			Src  any
			Body body
		}
		if err := input.Decode(&message); err != nil {
			log.Fatal(err)
		}
		reply := body{"type": "error", "code": 10, "text": "no such handler"}
		if handler := handlers[message.Body["type"]]; handler != nil {
			reply = handler(message.Body, message.Src)
		}
		if id, asks := message.Body["msg_id"]; asks && reply != nil {
			answer := body{"in_reply_to": id}
			for field, value := range reply {
				answer[field] = value
			}
			send(message.Src, answer)
		}
	}
}
