// level: 5a
// Reads the length of a log under one lock, and appends under the next. A send in between gets the same offset.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sync"
)

type request struct {
	Src, Dest string
	Body      struct {
		Type, Key string
		MsgID     int `json:"msg_id"`
		Msg       int
		Offsets   map[string]int
	}
}

var (
	lock sync.Mutex
	logs = map[string][]int{}
)

func read(key string) []int {
	lock.Lock()
	defer lock.Unlock()
	return logs[key]
}

func write(key string, value int) {
	lock.Lock()
	defer lock.Unlock()
	logs[key] = append(logs[key], value)
}

func poll(offsets map[string]int) map[string][][2]int {
	found := map[string][][2]int{}
	for key, from := range offsets {
		for offset, log := from, read(key); offset < len(log); offset++ {
			found[key] = append(found[key], [2]int{offset, log[offset]})
		}
	}
	return found
}

func answer(r request) {
	reply := map[string]any{"type": r.Body.Type + "_ok", "in_reply_to": r.Body.MsgID}
	switch r.Body.Type {
	case "send":
		reply["offset"] = len(read(r.Body.Key))
		write(r.Body.Key, r.Body.Msg)
	case "poll":
		reply["msgs"] = poll(r.Body.Offsets)
	case "commit_offsets", "list_committed_offsets":
		if committed := commit(r.Body.Offsets); r.Body.Offsets == nil {
			reply["offsets"] = committed
		}
	}
	line, _ := json.Marshal(map[string]any{"src": r.Dest, "dest": r.Src, "body": reply})
	fmt.Println(string(line))
}

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var r request
		if json.Unmarshal(lines.Bytes(), &r) == nil {
			go answer(r)
		}
	}
}

var commits = map[string]int{}

// commit records these offsets, and returns a copy of all committed offsets.
func commit(offsets map[string]int) map[string]int {
	lock.Lock()
	defer lock.Unlock()
	for key, offset := range offsets {
		if offset >= commits[key] {
			commits[key] = offset
		}
	}
	all := map[string]int{}
	for key, offset := range commits {
		all[key] = offset
	}
	return all
}
