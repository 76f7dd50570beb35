// Waits 100 ms, and gives out the wall-clock time in units of 100 ms as an id. Logs its clocks for ClockBackTest.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"time"
)

func main() {
	start := time.Now()
	fmt.Fprintln(os.Stderr, "start", start.UnixMilli())
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		if err := json.Unmarshal(lines.Bytes(), &request); err != nil {
			panic(err)
		}
		body := map[string]any{"type": request.Body["type"].(string) + "_ok", "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			time.Sleep(100 * time.Millisecond)
			body["id"] = time.Now().UnixMilli() / 100
			fmt.Fprintln(os.Stderr, "now", time.Now().UnixMilli(), time.Since(start).Milliseconds())
		}
		reply, _ := json.Marshal(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
		fmt.Println(string(reply))
	}
}
