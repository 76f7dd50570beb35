// An echo node whose log shows when garbage is collected.
package main

import (
	"encoding/json"
	"log"
	"os"
	"runtime"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

var garbage []byte
var collections uint32

func allocate() {
	var stats runtime.MemStats
	for step := 0; step < 500; step++ {
		garbage = make([]byte, 4096)
		if runtime.ReadMemStats(&stats); stats.NumGC > collections {
			collections = stats.NumGC
			log.Printf("collections: %d, step: %d", collections, step)
		}
	}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request message
		if in.Decode(&request) != nil {
			return
		}
		allocate()
		body := request.Body
		out.Encode(message{request.Dest, request.Src, map[string]any{
			"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]}})
	}
}
