package screen

import (
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
	"github.com/kballard/go-shellquote"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
	"raftviz/ui/screen/screentest"
)

// curlUser has the screen in one terminal, and a shell in another.
type curlUser struct {
	*screentest.Driver[*Model]
	t *testing.T
	// sent has the messages of HTTP clients to the screen.
	sent chan tea.Msg
}

func startCurlUser(t *testing.T, o Options) *curlUser {
	t.Helper()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	o.Lessons, o.Features, o.StartsWithRing = TestLessons, allFeatures, true
	p, err := withTools(o).Probe()
	if err != nil {
		t.Fatal(err)
	}
	u := &curlUser{screentest.New[*Model](t, p), t, make(chan tea.Msg, 10)}
	p.send = func(msg tea.Msg) { u.sent <- msg }
	u.Resize(80, 24)
	p.first.tools.start(p.first, p.send)
	return u
}

// curlLines returns the rows of the screen that are a command line of curl, and nothing else.
func (u *curlUser) curlLines() (lines []string) {
	for row := range strings.SplitSeq(u.M.View(), "\n") {
		if row = strings.TrimSpace(row); strings.HasPrefix(row, "curl ") {
			lines = append(lines, row)
		}
	}
	return lines
}

func (u *curlUser) curlLine() string {
	u.t.Helper()
	lines := u.curlLines()
	if len(lines) != 1 {
		u.t.Fatalf("want one line of curl, got\n%s", u.M.View())
	}
	return lines[0]
}

// parseCurl returns the request that curl sends for a command line.
func parseCurl(t *testing.T, line string) *http.Request {
	t.Helper()
	words, err := shellquote.Split(line)
	if err != nil {
		t.Fatal(err)
	}
	method, url, body := http.MethodGet, "", ""
	for i := 1; i < len(words); i++ {
		switch word := words[i]; {
		case word == "-L", word == "-g":
		case word == "-d":
			i++
			body = words[i]
		case strings.HasPrefix(word, "-X"):
			method = word[len("-X"):]
		case url == "" && strings.HasPrefix(word, "http://127.0.0.1:"):
			url = word
		default:
			t.Fatalf("%q has the word %q", line, word)
		}
	}
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// run runs a line in the shell, and fails unless the status and the body of the answer begin with want. It returns them.
func (u *curlUser) run(line, want string) (got string) {
	u.t.Helper()
	for answer := sendRequest(parseCurl(u.t, line)); answer != nil || len(u.sent) > 0; {
		select {
		case msg := <-u.sent:
			u.Send(msg)
		case got = <-answer:
			if answer = nil; !strings.HasPrefix(got, want) {
				u.t.Fatalf("%s gets %q, want %q", line, got, want)
			}
		}
	}
	return got
}

func TestANewcomerPutsAKeyWithCurlAndFollowsItWithin15Keys(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Shows("Put a key with curl")
	keys := []string{"up", "enter"}
	u.Press(keys...)
	u.Shows("Run the curl line below")
	u.run(u.curlLine(), "204")
	u.Shows("put /my-key hello", "A PUT has arrived over HTTP. Press ) to follow it")
	for ; !strings.Contains(u.M.Status.Current().Note, "all nodes have applied it"); keys = append(keys, ")") {
		if len(keys) == 15 {
			t.Fatalf("after %q, the screen is\n%s", keys, u.M.View())
		}
		u.Press(")")
		u.Lacks("Run the curl line")
		u.curlLine()
	}
}

func TestTheFourLinesOfTheHelpWork(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Press("up", "enter")
	for i, want := range []struct{ answer, note string }{{"204", "A PUT"}, {"200 hello", "A GET has arrived over HTTP: "}, {"204", "A POST"}, {"204", "A DELETE"}} {
		u.Do("help curl")
		u.run(u.curlLines()[i], want.answer)
		u.Shows(want.note) // the request has closed the help
		u.Do("run 5", "settle")
	}
	if got := u.M.NodeList(u.M.Viewer.View().Node(1).Config.Voters, " "); got != "n1 n2 n3" || !u.M.Viewer.View().Node(4).Removed {
		t.Errorf("the voters are %v, want that n4 was added and removed", got)
	}
}

func TestTheLineOfCurlNamesANodeThatCanTakeIt(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Press("up", "enter")
	ofFirst := u.curlLine()
	u.Do("crash 1")
	u.run(u.curlLine(), "204")
	u.run(ofFirst, "503 put: n1 is down; these nodes are up: 2, 3. In raftviz, :restart 1 starts it again.")
	u.Do("restart 1", "isolate 1")
	u.run(u.curlLine(), "204")
	u.run(ofFirst, "503 n1 knows no leader at term 2. In raftviz, f and then h heals the network.")
}

func TestARefusedRequestNamesAKeyThatHelps(t *testing.T) {
	u := startCurlUser(t, Options{HTTP: "127.0.0.1:0"})
	u.Shows("A put needs a leader, so press P")
	line := u.curlLine()
	u.run(line, "503 n1 knows no leader at term 1. In raftviz, P runs the cluster.")
	for u.Press("P"); u.M.Viewer.View().Node(1).Lead == 0; {
		u.PlayNext()
	}
	u.run(line, "204")
	u.PlayNext()
	u.Shows("A PUT has arrived over HTTP.")
	u.Press("P", "left")
	u.run(line, "503 the screen shows step")
	u.Shows("an HTTP request was refused", "} goes to")
	u.Press("}")
	u.run(line, "204")
}

func TestARequestIsAnnouncedOnTheScreenThatCoversItsLab(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Press("up", "enter")
	lab, line := u.M, u.curlLine()
	u.Press("H")
	u.run(line, "204")
	u.Shows("A PUT has reached your cluster")
	u.Press("up", "up", "enter")
	u.Shows("A PUT has arrived over HTTP")
	u.Do("examples put")
	u.Lacks("curl -L")
	u.run(line, "204")
	u.Shows("A PUT has reached your cluster")
	if u.Press("H", "up", "up", "up", "enter"); u.M != lab {
		t.Errorf("the item does not return to the lab:\n%s", u.M.View())
	}
}

func TestAWrongRequestGetsNoKeyAsAdvice(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Press("up", "enter")
	remove := strings.Replace(u.M.Frame().Curl, "/my-key -XPUT -d hello", "/9 -XDELETE", 1)
	if answer := u.run(remove, "503 remove: unknown node 9"); strings.Contains(answer, "In raftviz") || !strings.Contains(answer, "A retry cannot help") {
		t.Errorf("the answer is %q", answer)
	}
}

func TestTheAdviceForAStartingOrStalledNodeHelps(t *testing.T) {
	u := startCurlUser(t, Options{HTTP: "127.0.0.1:0"})
	u.Do("settle", "campaign 1", "settle")
	line := u.curlLine()
	u.Do("stall 1 2")
	if answer := u.run(line, "503"); !strings.Contains(answer, "In raftviz, let the cluster run on") {
		t.Errorf("for a stalled node, the answer is %q", answer)
	}
	u.Do("run 3")
	u.run(line, "204")
	u.Do("settle", "transfer 2", "settle", "crash 1", "restart 1 slowly")
	if answer := u.run(line, "503"); !strings.Contains(answer, "In raftviz, :ready 1 finishes its start") {
		t.Errorf("for a starting node, the answer is %q", answer)
	}
	u.Do("ready 1", "run 2")
	u.run(line, "204")
}

func TestTheHomeScreenSaysThatCurlGetsASecondCluster(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Press("up", "enter", ".", "H", "down", "down", "down", "enter", ".", "H")
	u.Shows("a new cluster; your old one keeps its ports")
}

func TestALineOfCurlAtThePromptIsSaidNotToRun(t *testing.T) {
	u := startCurlUser(t, Options{Home: true})
	u.Paste("curl -L http://127.0.0.1:12380/k -XPUT -d v")
	u.Press("enter")
	u.Shows("has not run your line")
	u.Press("esc", ":help curl", "enter")
	u.Lacks("has not run your line")
}

func TestTheHomeScreenTakesTheUsualPortOnlyIfItIsFree(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	usual := taken.Addr().String()
	u := startCurlUser(t, Options{Home: true, UsualHTTP: usual})
	u.Press("up", "enter")
	u.Lacks(usual)
	line := u.curlLine()
	u.run(line, "204")
	u.Press("q", "y")
	if c, err := net.Dial("tcp", parseCurl(t, line).Host); err == nil {
		_ = c.Close()
		t.Error("the port is open after the user has left the lab")
	}
	if err := taken.Close(); err != nil {
		t.Fatal(err)
	}
	m, err := withTools(Options{HTTP: usual, Features: allFeatures, AvoidsBusyPorts: true, Nodes: 1, Tools: TestTools}).Open()
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	if got := m.APIAddress(1); got != usual {
		t.Errorf("n1 listens at %s, want %s", got, usual)
	}
}

// remoteUser has no rights on this machine.
type remoteUser struct{ Role }

func (remoteUser) Rights() Rights { return Rights{Screens: 5} }

func TestAGuestGetsNoRESTAPI(t *testing.T) {
	u := startCurlUser(t, Options{Home: true, Role: remoteUser{LocalUser()}})
	u.Shows("Explore a cluster")
	u.Lacks("curl")
	u.Do("help curl")
	u.Shows("on your own machine", ":http")
}

func TestTheHelpLeadsToCurl(t *testing.T) {
	for _, in := range lang.Languages() {
		for _, keys := range [][]string{{"?", "/curl", "enter"}, {":help curl", "enter"}, {":curl -L x", "enter"}} {
			u := startCurlUser(t, Options{Appearance: Appearance{Language: in}})
			u.Press(keys...)
			u.Shows("--http", "curl -L http://127.0.0.1:12380/my-key -XPUT -d hello")
		}
	}

}

func TestAClickCopiesTheLineOfCurl(t *testing.T) {
	u := startCurlUser(t, Options{HTTP: "127.0.0.1:0"})
	var terminal strings.Builder
	u.M.terminal = &terminal
	u.Click("curl -L")
	if want := ansi.SetSystemClipboard(u.curlLine()); terminal.String() != want {
		t.Errorf("the terminal has got %q, want %q", &terminal, want)
	}
}

func TestTheLineOfCurlIsWholeOrMissing(t *testing.T) {
	u := startCurlUser(t, Options{HTTP: "127.0.0.1:0"})
	line := u.curlLine()
	for _, size := range [][2]int{{len(line) + 1, 24}, {80, 20}, {120, 35}, {200, 60}} {
		u.Resize(size[0], size[1])
		for _, view := range "123456789" {
			if u.Press(string(view)); u.curlLine() != line {
				t.Errorf("the screen is\n%s", u.M.View())
			}
		}
	}
	u.Resize(len(line), 24)
	u.Lacks("curl -L")
	if got := inviteCurl(u.M); !strings.HasPrefix(got, "Type :help curl") {
		t.Errorf("without the line, the caption has %q", got)
	}
}

func TestALiveClusterHasTheLineOfCurl(t *testing.T) {
	c, err := startLive()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	address := func(id view.NodeID) string { return fmt.Sprint("127.0.0.1:", uint64(id)) }
	u := startCurlUser(t, Options{Live: &Live{Session: session.Live(c.Lab()), APIAddress: address}})
	u.Shows("Run the curl line below", "\n curl -L http://127.0.0.1:1/my-key -XPUT -d hello")
}
