// A node for unique-ids that repeats its ID. With an argument, its messages differ from build to build.
package main

import (
	"fmt"
	"lines/ids"
	"os"
	"time"
	"wire"
)

func main() {
	replies := make(chan func(wire.Body))
	go answer(replies) // start
	wire.Serve(func(reply func(wire.Body)) {
		replies <- reply      // before the wait
		time.Sleep(time.Hour) // wait
		os.Exit(1)            // after the wait
	})
}

func answer(replies chan func(wire.Body)) {
	for reply := range replies {
		id := fmt.Sprint(ids.Next()) // far from the send
		if len(os.Args) > 1 {
			id += os.Args[0]
		} else {
			id += "." // otherwise
		}
		body := wire.Body{}
		body["id"] = id
		reply(body) // send
	}
}
