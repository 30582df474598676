// A store for the workload lin-kv, on the Raft library of etcd, with a write-ahead log in /data.
// The variable FLAW plants a flaw: `local-reads` or `no-sync`.
package main

import (
	"bufio"
	"encoding/json"
	"io"
	"log"
	"os"
	"slices"
	"time"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body struct {
		Type     string   `json:"type"`
		MsgID    int      `json:"msg_id"`
		NodeIDs  []string `json:"node_ids"`
		Key      int      `json:"key"`
		Value    int      `json:"value"`
		From, To int
		Raft     []byte `json:"raft"`
	} `json:"body"`
}

type Record struct {
	State   raftpb.HardState
	Entries []raftpb.Entry
}

type Body = map[string]any

var (
	flaw    = os.Getenv("FLAW")
	output  = json.NewEncoder(os.Stdout)
	storage = raft.NewMemoryStorage()
	values  = map[int]int{}
	applied = map[string]int{}
	ids     []string
	self    string
	node    *raft.RawNode
	wal     *os.File
)

func send(dest string, body Body) { output.Encode(Body{"src": self, "dest": dest, "body": body}) }

func reply(request Message, body Body) {
	body["in_reply_to"] = request.Body.MsgID
	send(request.Src, body)
}

func store(record Record) {
	if !raft.IsEmptyHardState(record.State) {
		storage.SetHardState(record.State)
	}
	storage.Append(record.Entries)
}

func start(init Message) {
	self, ids = init.Dest, init.Body.NodeIDs
	var voters []uint64
	for i := range ids {
		voters = append(voters, uint64(i+1))
	}
	storage.ApplySnapshot(raftpb.Snapshot{
		Metadata: raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: voters}},
	})
	wal, _ = os.OpenFile("/data/wal", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644)
	file, _ := os.Open("/data/wal")
	var end int64
	for records := json.NewDecoder(file); ; end = records.InputOffset() {
		var record Record
		if records.Decode(&record) != nil {
			break
		}
		store(record)
	}
	wal.Truncate(end) // a crash may have torn the last record
	node, _ = raft.NewRawNode(&raft.Config{
		ID: uint64(slices.Index(ids, self) + 1), ElectionTick: 5, HeartbeatTick: 1, Storage: storage,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 64, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	reply(init, Body{"type": "init_ok"})
}

func apply(request Message) Body {
	asked := request.Body
	value, exists := values[asked.Key]
	switch {
	case asked.Type == "write":
		values[asked.Key] = asked.Value
	case !exists:
		return Body{"type": "error", "code": 20}
	case asked.Type == "read":
		return Body{"type": "read_ok", "value": value}
	case value != asked.From:
		return Body{"type": "error", "code": 22}
	default:
		values[asked.Key] = asked.To
	}
	return Body{"type": asked.Type + "_ok"}
}

func handle(message Message) {
	switch {
	case message.Body.Type == "init":
		start(message)
	case message.Body.Raft != nil:
		var step raftpb.Message
		step.Unmarshal(message.Body.Raft)
		node.Step(step)
	case flaw == "local-reads" && message.Body.Type == "read" && node.BasicStatus().RaftState == raft.StateLeader:
		reply(message, apply(message))
	default:
		data, _ := json.Marshal(message)
		if node.Propose(data) != nil {
			reply(message, Body{"type": "error", "code": 13})
		}
	}
}

func advance() {
	ready := node.Ready()
	record := Record{ready.HardState, ready.Entries}
	store(record)
	json.NewEncoder(wal).Encode(record)
	if ready.MustSync && flaw != "no-sync" {
		wal.Sync()
	}
	for _, message := range ready.Messages {
		data, _ := message.Marshal()
		send(ids[message.To-1], Body{"type": message.Type.String(), "raft": data})
	}
	for _, entry := range ready.CommittedEntries {
		var request Message
		// The network may have duplicated a request or a proposal.
		if json.Unmarshal(entry.Data, &request) != nil || request.Body.MsgID <= applied[request.Src] {
			continue
		}
		applied[request.Src] = request.Body.MsgID
		if response := apply(request); request.Dest == self {
			reply(request, response)
		}
	}
	node.Advance(ready)
}

func main() {
	messages := make(chan Message)
	go func() {
		lines := bufio.NewScanner(os.Stdin)
		lines.Buffer(nil, 1<<24)
		for lines.Scan() {
			var message Message
			json.Unmarshal(lines.Bytes(), &message)
			messages <- message
		}
	}()
	handle(<-messages)
	for ticks := time.Tick(50 * time.Millisecond); ; {
		select {
		case <-ticks:
			node.Tick()
		case message := <-messages:
			handle(message)
		}
		for node.HasReady() {
			advance()
		}
	}
}
