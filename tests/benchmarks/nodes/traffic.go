// A broadcast or counter node whose argument says how it replicates. See traffic.java.
package main

import (
	"encoding/json"
	"math/rand"
	"os"
	"sync"
	"time"
)

type object = map[string]any

type body struct {
	Type                  string
	ID                    *int     `json:"msg_id"`
	Node                  string   `json:"node_id"`
	Nodes                 []string `json:"node_ids"`
	Message, Delta, Value int
	Values                []int
}

var (
	lock        sync.Mutex
	me          string
	peers       []string
	seen        = map[int]bool{}
	values      = []int{}
	isBroadcast bool
)

func send(dest string, body object) {
	json.NewEncoder(os.Stdout).Encode(object{"src": me, "dest": dest, "body": body})
}

func gossip(period time.Duration, state *[]int) {
	for range time.Tick(period) {
		lock.Lock()
		for _, peer := range peers {
			send(peer, object{"type": "gossip", "values": *state}) // ticks
		}
		lock.Unlock()
	}
}

func keep(value int) {
	if !seen[value] {
		seen[value] = true
		values = append(values, value)
	}
}

func learn(value int) {
	keep(value)
	switch os.Args[1] {
	case "storm":
		for _, peer := range peers {
			send(peer, object{"type": "forward", "value": value}) // forwards
		}
	case "leak":
		go gossip(100*time.Millisecond, &[]int{value})
	}
}

func handle(request body) object {
	switch request.Type {
	case "init":
		me = request.Node
		for _, node := range request.Nodes {
			if node != me {
				peers = append(peers, node)
			}
		}
		go gossip(500*time.Millisecond, &values)
	case "topology":
		isBroadcast = true
	case "broadcast":
		learn(request.Message)
	case "add":
		learn(rand.Intn(1<<40)*10 + request.Delta)
	case "forward":
		learn(request.Value)
	case "gossip":
		for _, value := range request.Values {
			keep(value)
		}
	case "read":
		if isBroadcast {
			return object{"messages": values}
		}
		sum := 0
		for _, value := range values {
			sum += value % 10
		}
		return object{"value": sum}
	}
	return object{}
}

func main() {
	for input := json.NewDecoder(os.Stdin); ; {
		var message struct {
			Src  string
			Body body
		}
		if input.Decode(&message) != nil {
			return
		}
		lock.Lock()
		if reply := handle(message.Body); message.Body.ID != nil {
			reply["type"], reply["in_reply_to"] = message.Body.Type+"_ok", message.Body.ID
			send(message.Src, reply)
		}
		lock.Unlock()
	}
}
