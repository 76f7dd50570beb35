// level: 3b
// Each handler holds the lock, and the goroutine that gossips does not. Go ends it if it ranges during a write.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"time"
)

type request struct {
	Src, Dest string
	Body      struct {
		Type     string
		MsgID    int      `json:"msg_id"`
		Nodes    []string `json:"node_ids"`
		Message  int
		Messages []int
	}
}

var (
	lock sync.Mutex
	seen = map[int]bool{}
)

func values() []int {
	all := []int{}
	for value := range seen {
		all = append(all, value)
	}
	return all
}

func send(from, to string, body map[string]any) {
	line, _ := json.Marshal(map[string]any{"src": from, "dest": to, "body": body})
	fmt.Println(string(line))
}

func gossip(self string, nodes []string) {
	for range time.Tick(300 * time.Millisecond) {
		for _, node := range nodes {
			send(self, node, map[string]any{"type": "gossip", "messages": values()})
		}
	}
}

func answer(r request) {
	lock.Lock()
	defer lock.Unlock()
	reply := map[string]any{"type": r.Body.Type + "_ok", "in_reply_to": r.Body.MsgID}
	switch r.Body.Type {
	case "init":
		go gossip(r.Dest, r.Body.Nodes)
	case "broadcast":
		seen[r.Body.Message] = true
	case "read":
		reply["messages"] = values()
	case "gossip":
		for _, value := range r.Body.Messages {
			seen[value] = true
		}
		return
	}
	send(r.Dest, r.Src, reply)
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var r request
		if json.Unmarshal(lines.Bytes(), &r) == nil {
			go answer(r)
		}
	}
}
