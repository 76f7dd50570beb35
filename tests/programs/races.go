// A broadcast node that runs each handler in a goroutine, as Maelstrom's library does. Without an argument it has no
// data race to report. An argument adds one, at the lines that name it in a comment. Only "lossy" does any harm.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

type message struct {
	Src  string
	Body struct {
		Type    string
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
		Message int
	}
}

type node struct {
	id       string // set by init, without a lock
	all      []string
	lock     sync.Mutex
	values   []int
	output   sync.Mutex
	lastID   atomic.Int64
	recent   []int
	count    int
	reads    int
	latest   int
	settings map[string]int
	table    []*int
}

func has(race string) bool { return slices.Contains(os.Args, race) }

func (n *node) send(dest string, body map[string]any) {
	body["msg_id"] = n.lastID.Add(1)
	line, _ := json.Marshal(map[string]any{"src": n.id, "dest": dest, "body": body})
	n.output.Lock()
	defer n.output.Unlock()
	log.Printf("Sent %s", line)
	os.Stdout.Write(append(line, '\n'))
}

func (n *node) add(value int) {
	if has("lossy") {
		n.values = append(n.values, value) // lossy
		return
	}
	n.lock.Lock()
	n.values = append(n.values, value)
	n.lock.Unlock()
	switch {
	case has("slice"):
		n.recent = append(n.recent, value) // slice
	case has("counter"):
		n.count++ // counter
	case has("field"):
		n.latest = value // field
	}
}

func (n *node) handle(m message) {
	reply := map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.MsgID}
	switch m.Body.Type {
	case "init":
		n.id, n.all = m.Body.NodeID, m.Body.NodeIDs
	case "topology":
		if has("map") {
			n.settings["peers"] = len(n.all) // map
		} else if has("handover") {
			fresh := map[string]int{}
			fresh["peers"] = len(n.all)
			n.settings = fresh // handover
		}
	case "news":
		n.add(m.Body.Message)
		return
	case "broadcast":
		n.add(m.Body.Message)
		for _, peer := range n.all {
			if peer != n.id {
				n.send(peer, map[string]any{"type": "news", "message": m.Body.Message})
			}
		}
	case "read":
		if has("clients") {
			n.reads++ // clients
		}
		n.lock.Lock()
		reply["messages"] = append([]int{}, n.values...)
		n.lock.Unlock()
	}
	n.send(m.Src, reply)
}

var sink int

func (n *node) tick() {
	for {
		sink += len(n.id) + len(n.all) // also before init
		sink += n.settings["peers"]    // map
		if has("field") {
			sink += n.latest
		}
		time.Sleep(500 * time.Millisecond)
	}
}

func main() {
	n := &node{settings: map[string]int{"peers": 0}}
	if has("large") { // no race, but a heap of 80 MB
		n.table = make([]*int, 10_000_000)
	}
	go n.tick()
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var m message
		json.Unmarshal(input.Bytes(), &m)
		log.Printf("Received %s", input.Bytes())
		go n.handle(m)
	}
}
