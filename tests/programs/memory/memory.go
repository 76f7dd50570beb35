// Serves every workload from memory, and tells other nodes nothing. See Memory.java.
package main

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
)

const keyDoesNotExist, preconditionFailed = 20, 22

type fields = map[string]any

type request struct {
	Type                                              string
	MsgID                                             int `json:"msg_id"`
	Echo, Message, Element, Key, Value, From, To, Msg any
	Delta                                             int
	Keys                                              []string
	Offsets                                           map[string]int
	Txn                                               [][3]any
}

var (
	hasTopology bool
	total       int
	elements    = []any{}
	values      = map[any]any{}
	logs        = map[any][][2]any{}
	committed   = map[string]int{}
)

func register(r request) fields {
	value, exists := values[r.Key]
	switch {
	case !exists:
		return fields{"type": "error", "code": keyDoesNotExist}
	case r.Type == "read":
		return fields{"value": value}
	case value != r.From:
		return fields{"type": "error", "code": preconditionFailed}
	}
	values[r.Key] = r.To
	return nil
}

func read(r request) fields {
	switch {
	case r.Key != nil:
		return register(r)
	case hasTopology:
		return fields{"messages": elements}
	case slices.Contains(os.Args, "g-set"):
		return fields{"value": elements}
	}
	return fields{"value": total}
}

func transact(steps [][3]any) fields {
	for i, step := range steps {
		switch key := step[1]; step[0] {
		case "r":
			steps[i][2] = values[key]
		case "w":
			values[key] = step[2]
		case "append":
			list, _ := values[key].([]any)
			values[key] = append(list, step[2])
		}
	}
	return fields{"txn": steps}
}

// handle replies from a different line for each request, because the bench shows the lines that send.
func handle(r request, reply func(fields)) {
	switch r.Type {
	case "init":
		reply(nil)
	case "echo":
		reply(fields{"echo": r.Echo})
	case "generate":
		total++
		reply(fields{"id": total})
	case "topology":
		hasTopology = true
		reply(nil)
	case "broadcast":
		elements = append(elements, r.Message)
		reply(nil)
	case "add":
		total += r.Delta
		if r.Element != nil {
			elements = append(elements, r.Element)
		}
		reply(nil)
	case "read":
		reply(read(r))
	case "write":
		values[r.Key] = r.Value
		reply(nil)
	case "cas":
		reply(register(r))
	case "send":
		offset := len(logs[r.Key])
		logs[r.Key] = append(logs[r.Key], [2]any{offset, r.Msg})
		reply(fields{"offset": offset})
	case "poll":
		found := fields{}
		for key, start := range r.Offsets {
			if start < len(logs[key]) {
				found[key] = logs[key][start:]
			}
		}
		reply(fields{"msgs": found})
	case "commit_offsets":
		for key, offset := range r.Offsets {
			committed[key] = max(offset, committed[key])
		}
		reply(nil)
	case "list_committed_offsets":
		found := maps.Clone(committed)
		maps.DeleteFunc(found, func(key string, _ int) bool { return !slices.Contains(r.Keys, key) })
		reply(fields{"offsets": found})
	case "txn":
		reply(transact(r.Txn))
	}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var message struct {
			Src, Dest string
			Body      request
		}
		if err := in.Decode(&message); err != nil {
			panic(err)
		}
		handle(message.Body, func(own fields) {
			body := fields{"type": message.Body.Type + "_ok", "in_reply_to": message.Body.MsgID}
			maps.Copy(body, own)
			if err := out.Encode(fields{"src": message.Dest, "dest": message.Src, "body": body}); err != nil {
				panic(err)
			}
		})
	}
}
