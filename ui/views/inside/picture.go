package inside

import "strings"

// A place is a box or a way of the picture. The letters are those of the mask below.
type place = byte

// The boxes are the parts of raftexample.
const (
	restAPI       place = 'A'
	kvStore       place = 'K'
	transport     place = 'T'
	raftNode      place = 'R'
	walFiles      place = 'W'
	memoryStorage place = 'M'
	snapshotter   place = 'S'
)

// The other letters are the connections between the parts: raftexample's channels, and calls.
//
//	r  a request of a client        i  a message from another node   w  wal.Save
//	p  kvstore.Propose              j  raftNode.Process              a  raftStorage.Append
//	l  kvstore.Lookup               s  transport.Send                n  snapshotter.SaveSnap
//	q  proposeC                     o  a message to another node
//	c  confChangeC                  e  errorC      t  stopc          h  httpstopc
//	m  commitC                      d  httpdonec   y  snapshotterReady

// drawing is a picture with its mask, and the places of the texts in it.
type drawing struct {
	// picture is what the view draws. mask says to which place each character belongs.
	picture, mask []string
	// insides has the place of the text in each box.
	insides map[place]cells
}

// cells is a part of a row.
type cells struct{ x, y, w int }

var large = drawing{
	picture: rows(`
  │ PUT GET POST DELETE                                     │         ▲
  ▼                                                         ▼         │ rafthttp
╭ REST API ─────╮          ╭ kvstore ─────────────╮      ╭ transport ─────────╮
│               │─Propose─▶│                      │      │                    │
╰───────────────╯─Lookup──▶╰──────────────────────╯      ╰────────────────────╯
  │                          │           ▲                  │         ▲
  ▼ confChangeC              ▼ proposeC  │ commitC          ▼ Process │ Send
╭ raftNode ───────────────────────────────────────────────────────────────────╮
│                                                                             │
╰─────────────────────────────────────────────────────────────────────────────╯
  │                          │                              │
  ▼ Save                     ▼ Append                       ▼ SaveSnap
╭ WAL ──────────╮          ╭ MemoryStorage ───────╮      ╭ snapshotter ───────╮
│               │          │                      │      │                    │
╰───────────────╯          ╰──────────────────────╯      ╰────────────────────╯
  errorC   stopc   httpstopc   httpdonec   snapshotterReady
`),
	mask: rows(`
  r rrr rrr rrrr rrrrrr                                     i         o
  r                                                         i         o oooooooo
AAAAAAAAAAAAAAAAA          KKKKKKKKKKKKKKKKKKKKKKKK      TTTTTTTTTTTTTTTTTTTTTT
A               AppppppppppK                      K      T                    T
AAAAAAAAAAAAAAAAAllllllllllKKKKKKKKKKKKKKKKKKKKKKKK      TTTTTTTTTTTTTTTTTTTTTT
  c                          q           m                  j         s
  c ccccccccccc              q qqqqqqqq  m mmmmmmm          j jjjjjjj s ssss
RRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRR
R                                                                             R
RRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRR
  w                          a                              n
  w wwww                     a aaaaaa                       n nnnnnnnn
WWWWWWWWWWWWWWWWW          MMMMMMMMMMMMMMMMMMMMMMMM      SSSSSSSSSSSSSSSSSSSSSS
W               W          M                      M      S                    S
WWWWWWWWWWWWWWWWW          MMMMMMMMMMMMMMMMMMMMMMMM      SSSSSSSSSSSSSSSSSSSSSS
  eeeeee   ttttt   hhhhhhhhh   ddddddddd   yyyyyyyyyyyyyyyy
`),
	insides: map[place]cells{
		restAPI:       {2, 3, 13},
		kvStore:       {29, 3, 20},
		transport:     {59, 3, 18},
		raftNode:      {2, 8, 75},
		walFiles:      {2, 13, 13},
		memoryStorage: {29, 13, 20},
		snapshotter:   {59, 13, 18},
	},
}

// small is for panes that do not have room for large, for example below the text of a lesson.
var small = drawing{
	picture: rows(`
╭ REST API ─────╮          ╭ kvstore ─────────────╮      ╭ transport ─────────╮
│               │─Propose─▶│                      │      │                    │
╰─▼ confChangeC─╯─Lookup──▶╰─▼ proposeC─▲ commitC─╯      ╰─▼ Process─▲ Send───╯
╭ raftNode ───────────────────────────────────────────────────────────────────╮
│                                                                             │
╰─▼ Save ───────────▼ Append ────────────────────────▼ SaveSnap ──────────────╯
  WAL               MemoryStorage                    snapshotter
`),
	mask: rows(`
AAAAAAAAAAAAAAAAA          KKKKKKKKKKKKKKKKKKKKKKKK      TTTTTTTTTTTTTTTTTTTTTT
A               AppppppppppK                      K      T                    T
AAcccccccccccccAAllllllllllKKqqqqqqqqqqKmmmmmmmmmKK      TTjjjjjjjjjTssssssTTTT
RRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRRR
R                                                                             R
RRwwwwwwwRRRRRRRRRRRaaaaaaaaaRRRRRRRRRRRRRRRRRRRRRRRRnnnnnnnnnnnRRRRRRRRRRRRRRR
  WWW               MMMMMMMMMMMMM                    SSSSSSSSSSS
`),
	insides: map[place]cells{
		restAPI:       {2, 1, 13},
		kvStore:       {29, 1, 20},
		transport:     {59, 1, 18},
		raftNode:      {2, 4, 75},
		walFiles:      {6, 6, 12},
		memoryStorage: {34, 6, 17},
		snapshotter:   {65, 6, 14},
	},
}

// drawingFor returns the largest drawing that fits a number of rows.
func drawingFor(height int) drawing {
	if height < len(large.picture)-1 { // the last row has only the channels that signal
		return small
	}
	return large
}

func rows(text string) []string { return strings.Split(strings.Trim(text, "\n"), "\n") }
