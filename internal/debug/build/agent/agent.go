//go:build unix && go1.26

// Package agent runs inside a user's program. It does the commands of raftviz, and reports what the program does. The
// hooks in raft, wal and rafthttp and the marks in the user's loop call it. raftviz itself only embeds its source.
//
// The build constraint of each file also sets its language version, because the package becomes a part of raft's module.
package agent

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"runtime/metrics"
	"sync"
	"syscall"
	"time"

	"raftviz/cluster/debuggee/wire"
)

var (
	notesMu sync.Mutex
	notes   *json.Encoder
	// patience limits each wait for the program.
	patience time.Duration
)

// Connect begins to serve raftviz. A further call does nothing.
func Connect() { connecting.Do(beginToServe) }

var connecting sync.Once

func beginToServe() {
	for _, fd := range []int{wire.CommandsFD, wire.NotesFD, wire.OutputFD} {
		syscall.CloseOnExec(fd)
	}
	_ = syscall.SetNonblock(wire.CommandsFD, true) // a goroutine in a system call would count as busy
	notes = json.NewEncoder(os.NewFile(wire.NotesFD, "notes"))
	takeOverCollector()
	commands := make(chan wire.Command)
	go read(os.NewFile(wire.CommandsFD, "commands"), commands)
	go serve(commands, os.NewFile(wire.OutputFD, "output"))
	go limitMemory()
}

// read passes on the commands. It ends the program when raftviz has ended.
func read(from *os.File, to chan<- wire.Command) {
	for in := json.NewDecoder(from); ; {
		var c wire.Command
		if in.Decode(&c) != nil {
			os.Exit(1)
		}
		to <- c
	}
}

func serve(commands <-chan wire.Command, output *os.File) {
	for c := range commands {
		laterSeconds.Store(int64(c.LaterSeconds))
		anchorDeadlines()
		connect(c.Connected)
		planHalt(c)
		do(c)
		asking.Store(0)
		reportBlocking()
		flushLines(true)
		_, _ = output.WriteString(wire.OutputMark)
		write(wire.Note{Kind: wire.Done})
		collectGarbage()
	}
}

// do returns when the program has come to rest after a command.
func do(c wire.Command) {
	switch c.Kind {
	case wire.Start:
		clientPort, patience = c.Port, time.Duration(c.PatienceMillis)*time.Millisecond
		awaitPause(startPatience)
		if !isHalted() {
			awaitHandler()
		}
		holdsNaps.Store(true)
	case wire.Take:
		go func() { node().Do(c) }() // the program's code can block
		awaitPause(patience)
	case wire.Resume:
		resume <- struct{}{}
		awaitPause(patience)
	case wire.Wait:
		awaitPause(patience)
	default:
		begin(c)
		awaitRest()
	}
}

// begin starts a command that does not move the loop.
func begin(c wire.Command) {
	switch c.Kind {
	case wire.Ask:
		endNaps()
		unanswered.Add(1)
		hasNewRequest = true
		asking.Store(int64(c.Request.Number))
		go ask(c.Request)
	case wire.Tick:
		if !isLoopBlocked() { // the loop usually calls Tick
			node().Do(c)
		}
		advanceClock()
		endNaps()
	case wire.Campaign, wire.Transfer, wire.Fill:
		node().Do(c)
	case wire.Linger:
		time.Sleep(patience / time.Duration(c.Parts))
	case wire.TimeTick:
		write(wire.Note{Kind: wire.TimeTick, Millis: int(timeTick().Milliseconds())})
	case wire.Dismiss:
		holdsNaps.Store(false)
		endNaps()
		giveToTransport(c)
		time.Sleep(exitPatience)
	default:
		go giveToTransport(c) // the program's code can block
	}
}

const (
	// startPatience is the time in which a program must reach its loop.
	startPatience = 10 * time.Second
	// exitPatience is the time in which a removed member can end. Many loops notice that only at their next tick.
	exitPatience = 2 * time.Second
)

// Report sends a note, unless raft has not started yet.
func Report(n wire.Note) {
	if node() != nil {
		write(n)
	}
}

// write sends a note at once, so that a crash of the program does not lose it.
func write(n wire.Note) {
	notesMu.Lock()
	defer notesMu.Unlock()
	if err := notes.Encode(foldNote(n)); err != nil {
		panic(err)
	}
}

// Refuse ends a program that uses something that raftviz cannot step.
func Refuse(what string) {
	write(wire.Note{Kind: wire.Unsupported, Text: what})
	os.Exit(1)
}

// maxMemoryBytes limits the memory that Go has taken for the program.
const maxMemoryBytes = 1 << 30

func limitMemory() {
	used := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
	for range time.Tick(50 * time.Millisecond) {
		if metrics.Read(used); used[0].Value.Uint64() > maxMemoryBytes {
			fmt.Fprintf(os.Stderr, "raftviz ends the program, because it uses more than %d MiB of memory\n", maxMemoryBytes>>20)
			os.Exit(1)
		}
	}
}

// JSON encodes a message of raftpb.
func JSON(message any) json.RawMessage {
	encoded, err := json.Marshal(foldMessage(reflect.ValueOf(message)).Interface())
	if err != nil {
		panic(err)
	}
	return encoded
}

// FromJSON is the inverse of JSON. It gets the address of the message.
func FromJSON(encoded json.RawMessage, message any) {
	if err := json.Unmarshal(encoded, message); err != nil {
		panic(err)
	}
	unfoldMessage(reflect.ValueOf(message).Elem())
}
