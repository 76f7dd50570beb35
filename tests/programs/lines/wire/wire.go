// Package wire stands for a library in another module.
package wire

import (
	"encoding/json"
	"os"
)

type Body = map[string]any

// Serve answers init, and gives each other request a goroutine.
func Serve(handle func(reply func(Body))) {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var request struct {
			Src, Dest string
			Body      Body
		}
		input.Decode(&request)
		reply := func(body Body) {
			body["type"], body["in_reply_to"] = request.Body["type"].(string)+"_ok", request.Body["msg_id"]
			json.NewEncoder(os.Stdout).Encode(Body{"src": request.Dest, "dest": request.Src, "body": body})
		}
		if request.Body["type"] == "init" {
			reply(Body{})
		} else {
			go handle(reply)
		}
	}
}
