// {title}
//
// Test it:      maelstrom test --bin {file}
// Its messages: maelstrom help {workload}
//
{test}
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

{handler}
	// > {request}
	// < {reply}
	"{type}": func(request body, src any) body {
		return {answer}
	},
{end}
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
