package wire

// This file has the recording of lines. It is compiled into the program too.

// LinesVariable is the variable of the environment that is "true" if a process must record its lines.
const LinesVariable = "RAFTVIZ_LINES"

// RanLines is the kind of a note with Lines.
const RanLines Kind = "lines"

// Halt makes a process stand still before the Count-th run of a line from now on. Place is as in Site. The zero value is no plan.
type Halt struct{ Place, Count int }

// HaltVariable is the variable of the environment with the two numbers of a Halt. A start runs lines before the first command.
const HaltVariable = "RAFTVIZ_HALT"

// These are the kinds of the note that a process has reached its Halt. With HaltedAtMark, the Ready loop has not begun its statement.
const (
	Halted       Kind = "halted"
	HaltedAtMark Kind = "halted-at-mark"
)

// MaxRuns is the number of runs of one site that a command records. It only counts the others.
const MaxRuns = 8

// MaxListedKeys limits the keys of a map that are recorded.
const MaxListedKeys = 1000

// Site is a place in the user's module at which the program tells the agent that it runs. The program has the sites as JSON.
type Site struct {
	Number int
	// Place is the Number of the first site in the same line.
	Place    int
	File     string `json:"-"`
	Line     int    `json:"-"`
	Function string `json:"-"`
	// IsEntry is set for the head of a function. Receiver is the type of a method's receiver, which is Variables[0].
	IsEntry  bool   `json:",omitempty"`
	Receiver string `json:",omitempty"`
	// IsHeld is set for the place at which the Ready loop waits for the next step. It is no line.
	IsHeld bool `json:",omitempty"`
	// IsMuted is set for code that handles a tick of the real clock. IsHead is set for a select and for the head of a loop.
	IsMuted, IsHead bool `json:",omitempty"`
	// CanExit is set if the statement can end the process.
	CanExit bool `json:",omitempty"`

	// Variables are those whose addresses the agent gets: first all local ones, and then those of the package that the line
	// uses. A local one has a "#" and the position of its declaration behind its name.
	Variables []string `json:",omitempty"`
	Locals    int      `json:",omitempty"`
	// Operands are what the line reads or writes.
	Operands []Path `json:",omitempty"`
	// Writes has the variables and the fields that the line can change and another goroutine can see, and Elements or Anything.
	Writes []string `json:",omitempty"`

	// Channels has the sends and receives of the line. For a select, it has one for each case with a channel.
	Channels []Channel `json:",omitempty"`
	IsSelect bool      `json:",omitempty"`
	// Case is the position of a case in the Channels of its select, from 1. Chosen is that channel.
	Case   int      `json:",omitempty"`
	Chosen *Channel `json:"-"`
}

// These stand in Site.Writes for the elements of any map or slice, and for what a pointer leads to.
const (
	Elements = "[]"
	Anything = "*"
)

// Path is an expression such as "ents[i].Data". Root is an index into Site.Variables.
type Path struct {
	Text  string `json:"-"`
	Root  int
	Parts []Part `json:",omitempty"`
}

// Part is a Field, or else an element: the one at Key, or at Index if Key is nil.
type Part struct {
	Field string `json:",omitempty"`
	Key   *Path  `json:",omitempty"`
	Index int    `json:",omitempty"`
}

// Channel is a send, a receive, or a range over what can be a channel.
type Channel struct {
	// Path is nil if only a call finds the channel.
	Path   *Path `json:",omitempty"`
	IsSend bool  `json:",omitempty"`
	// IsOptional is set for a receive that the line can skip.
	IsOptional bool `json:",omitempty"`
	// Text is the channel, and Value what is sent or the variable that receives, as the source has them.
	Text, Value string `json:"-"`
	IsRange     bool   `json:"-"`
	// Callee is the function that gets the received value as an argument, "" for none.
	Callee string `json:"-"`
}

// The text of a value is empty if the value does not exist. These marks can begin it.
const (
	// Unreadable is the whole text of a value that another goroutine could be writing.
	Unreadable = "\x01"
	// Opaque stands before the type of a value that the agent does not read, and IsReady before a raft.Ready.
	Opaque  = "\x02"
	IsReady = "\x03"
)

// DataForm is the form of data within a text: its CRC-32, its length, and what to show unless it is a known proposal.
const DataForm = "\x04%x:%d\x05%s\x06"

// BytesBegin and BytesEnd enclose the bytes of some data, which only the whole form of a text shows.
const BytesBegin, BytesEnd = "\x0e", "\x0f"

// TableMark follows the text of an entry, a message, a snapshot or a list of these. The rest has the same value as a table.
const TableMark = "\x1e"

// Lines has what has run since the last such note. Rest is nil unless a command ends.
type Lines struct {
	Runs []Run `json:",omitempty"`
	Rest *Rest `json:",omitempty"`
}

// Returned is the Site of a Run at which a call ends.
const Returned = -1

// Run says that a call has reached a site. The runs of a process have the numbers from 1 on.
type Run struct {
	Site int `json:"s"`
	// Call is the number of the call's first run.
	Call      int `json:"c"`
	Goroutine int `json:"g,omitempty"`
	Depth     int `json:"d,omitempty"`
	// IsListed is set for a line. Other runs only bring values.
	IsListed bool `json:"l,omitempty"`
	// Nth counts the runs of the line in this process, also those that are not listed. Halts is set if a planned crash stops this run.
	Nth   int32 `json:"t,omitempty"`
	Halts bool  `json:"h,omitempty"`
	// LeftOut counts the lines since the last listed run.
	LeftOut int `json:"n,omitempty"`
	// Values has a text for each local variable, and then for each operand.
	Values []string `json:"v,omitempty"`
	// After has the operands of the call's last run as they are now. It is nil unless that was listed, and one has changed.
	After []string `json:"a,omitempty"`
	// Lasting has all lasting variables, nil if none has changed.
	Lasting *[]Variable `json:"m,omitempty"`
	// Received has what the call has received since its last run.
	Received []Receipt `json:"r,omitempty"`
	// Offer is the run of the select that has chosen this case, 0 if that was not listed.
	Offer int `json:"o,omitempty"`
}

// Receipt joins a send and a receive. Sent is an index into the Channels of the run Sender, and Into into those of the site At.
type Receipt struct{ Sender, Sent, At, Into int }

// Variable outlasts the calls: it is a variable of a package, or a field of one or of a method's receiver.
type Variable struct {
	Name string `json:"n"`
	Text string `json:"t"`
	// Instance changes when the name means the field of another receiver.
	Instance int `json:"i,omitempty"`
}

// Rest is the state of a process at the end of a command.
type Rest struct {
	Lasting *[]Variable `json:",omitempty"`
	Waits   []Waiter    `json:",omitempty"`
	// CallsLeftOut counts the calls that no Waiter has.
	CallsLeftOut int   `json:",omitempty"`
	Maps         []Map `json:",omitempty"`
}

// Waiter is a goroutine with the site of each of its calls, from the outermost one on.
type Waiter struct {
	Goroutine int   `json:"g"`
	Sites     []int `json:"s"`
}

// Map has the changes of a lasting map with strings as keys.
type Map struct {
	Name         string
	Len          int               `json:",omitempty"`
	IsUnreadable bool              `json:",omitempty"`
	Set          map[string]string `json:",omitempty"`
	Deleted      []string          `json:",omitempty"`
}
