package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/term"
	"github.com/kballard/go-shellquote"
	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"raftviz/cluster/explore/programsearch"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/ui/config"
	"raftviz/ui/lang"
)

// This file has "raftviz explore DIR", which searches a user's program.

// programFlags need a user's program, and ownNodeFlags need raftviz's own nodes.
var (
	programFlags = []string{"put", "read", "request", "files"}
	ownNodeFlags = []string{"raft", "async", "violate", "loop"}
)

// firstChanged returns the first of some flags that the command line has, "" for none.
func firstChanged(c *cobra.Command, names []string) string {
	if i := slices.IndexFunc(names, c.Flags().Changed); i >= 0 {
		return names[i]
	}
	return ""
}

// programExploration is the search of a user's program.
type programExploration struct {
	*exploration
	target target
	in     lang.Language
	// text gets what people read. With --json, that is the standard error.
	text    *os.File
	bar     *progressbar.ProgressBar
	summary summary
}

// runProgram searches the program that the arguments name.
func (e *exploration) runProgram(c *cobra.Command, args []string) error {
	t, err := targetOf(c, args)
	if err != nil {
		return err
	}
	t.declarations = e.declared
	if err := e.checkForProgram(c); err != nil {
		return err
	}
	p := &programExploration{exploration: e, target: t, in: screenLanguage(c, config.Config{}), text: os.Stdout}
	if e.json {
		p.text = os.Stderr
	}
	return p.run(c.Context())
}

// checkForProgram is check for a user's program. It also sets the defaults that differ.
func (e *exploration) checkForProgram(c *cobra.Command) error {
	given := c.Flags().Changed
	if name := firstChanged(c, ownNodeFlags); name != "" {
		return say.Errorf("explore: --%s is for raftviz's own nodes; a program does only what its source says", name)
	}
	if err := e.check(given("time")); err != nil {
		return err
	}
	if !given("faults") {
		e.Faults = programsearch.Faults
	}
	if impossible := e.Faults &^ programsearch.Faults; impossible != 0 {
		return say.Errorf("explore: --faults: a program cannot get %s; allowed are %s", impossible.String(), programsearch.Faults.String())
	}
	if !given("workers") {
		e.Workers = min(e.Workers, programsearch.DefaultWorkers)
	}
	for _, request := range e.ownRequests {
		if err := programsearch.CheckRequest(request); err != nil {
			return say.Errorf("explore: --request: %w", err)
		}
	}
	return nil
}

// run builds the program, searches it, and prints the result.
func (p *programExploration) run(ctx context.Context) error {
	ctx, stop := untilInterrupted(ctx)
	defer stop()
	if os.Getenv("GOGC") == "" {
		go paceGC(ctx)
	}
	began := time.Now()
	result, err := p.search(ctx)
	if err != nil {
		return say.Errorf("%s: %w", "explore", err)
	}
	s := &p.summary
	s.Seed, s.Seeds, s.Steps, s.Seconds, s.Interrupted = p.Seed, result.Runs, result.Steps, time.Since(began).Seconds(), ctx.Err() != nil
	s.StepsPerSecond = float64(s.Steps) / s.Seconds
	if err = p.printEnd(result); err == nil && p.json {
		err = json.NewEncoder(os.Stdout).Encode(s)
	}
	return s.exitError(err)
}

func (p *programExploration) search(ctx context.Context) (programsearch.Result, error) {
	endWork := func() {}
	built := func() { endWork = showWork(p.in.F("trying %s without faults", p.target.dir)) }
	defer func() { endWork() }()
	timeIsOver := make(chan struct{})
	o := programsearch.Options{
		Nodes: p.Nodes, Steps: p.Steps, Seed: p.Seed, Seeds: p.Seeds, Workers: p.Workers, Faults: p.Faults, Safety: p.Safety,
		Requests: p.ownRequests, Enough: timeIsOver, Worked: p.showProgress,
	}
	o.Found = func(b *programsearch.Bug) error {
		endWork()
		return p.keepBug(b)
	}
	o.Learnt = func(learnt []*say.Text) error {
		if endWork(); p.time > 0 {
			time.AfterFunc(p.time, func() { close(timeIsOver) })
		}
		return p.printLearnt(learnt)
	}
	defer p.clearBar()
	return p.target.search(ctx, p.in, built, o)
}

// textColumns is the width of the sentences, unless the terminal is narrower.
const textColumns = 100

func (p *programExploration) columns() int {
	const minColumns = 40
	if width, _, err := term.GetSize(p.text.Fd()); err == nil && width >= minColumns {
		return min(width, textColumns)
	}
	return textColumns
}

// print prints a text in lines. All but the first have two more blanks before them, if hangs is set.
func (p *programExploration) print(indent int, text string, hangs bool) error {
	hanging := 0
	if hangs {
		hanging = 2
	}
	p.clearBar()
	for line := range strings.Lines(say.WrapHanging(say.OneLine(text), p.columns()-indent, hanging) + "\n") {
		if _, err := fmt.Fprint(p.text, strings.Repeat(" ", indent), line); err != nil {
			return err
		}
	}
	return nil
}

func (p *programExploration) printLearnt(learnt []*say.Text) error {
	var errs []error
	for _, text := range learnt {
		p.summary.Learnt = append(p.summary.Learnt, text.String())
		errs = append(errs, p.print(0, p.in.Say(text), true))
	}
	start := p.in.F("first seed %d: %d nodes, faults %v, %d runs at the same time", p.Seed, p.Nodes, p.Faults, p.Workers)
	errs = append(errs, p.print(0, start, true))
	p.bar = newBar(int64(cmp.Or(p.Seeds, -1)), "runs", p.in.T("searching"))
	return cmp.Or(errs...)
}

func (p *programExploration) showProgress(r programsearch.Result) error {
	if p.bar == nil {
		return nil
	}
	doing := p.in.T("searching")
	if r.Shortening > 0 {
		doing = p.in.T("shortening a finding")
	}
	p.bar.Describe(doing)
	_ = p.bar.Set(min(r.Runs, cmp.Or(p.Seeds, r.Runs+1)-1)) // a full bar would disappear, although findings are left
	return nil
}

func (p *programExploration) clearBar() {
	if p.bar != nil {
		_ = p.bar.Clear()
	}
}

// keepBug writes the script of a bug, and prints its story.
func (p *programExploration) keepBug(b *programsearch.Bug) (err error) {
	f := &finding{
		Seed: b.Seed, Kind: b.Kind, Node: int(b.Node), Text: say.English(say.Join(b.Story, " ")), Commands: len(b.Lines),
		Title: b.Title.String(), Replays: b.Replays, Repeated: b.Repeated,
	}
	if b.Lines != nil {
		script := func(name string) string { return b.Script(p.again(b.Seed), p.debugLine("--run", name)) }
		f.Script, err = createNumbered(cmp.Or(p.out, fmt.Sprintf("explore-%d.raft", b.Seed)), script)
	}
	p.summary.Findings = append(p.summary.Findings, f)
	p.summary.Finding = p.summary.Findings[0]
	if printing := p.printBug(b, f.Script, err == nil); printing != nil {
		return printing
	}
	return err
}

// printBug prints a bug. If its script could not be written, it prints the commands instead.
func (p *programExploration) printBug(b *programsearch.Bug, file string, isWritten bool) error {
	title := p.in.Say(b.Title)
	if b.Replays > 0 {
		title = p.in.F("%s (%d of %d replays)", title, b.Repeated, b.Replays)
	}
	errs := []error{p.print(0, "", false), p.print(0, title, false)}
	for _, sentence := range b.Story {
		errs = append(errs, p.print(2, p.in.Say(sentence), false))
	}
	var last []string
	switch {
	case !isWritten:
		last = b.Lines
	case b.Lines != nil:
		last = []string{p.debugLine("--run", file) + "      " + p.in.Plural(len(b.Lines), "1 command", "%d commands")}
	}
	for _, line := range last { // it is not wrapped, so that the user can copy it
		_, err := fmt.Fprintln(p.text, " ", say.Printable(line))
		errs = append(errs, err)
	}
	return cmp.Or(errs...)
}

// printEnd says what the search has done, and what it cannot see.
func (p *programExploration) printEnd(r programsearch.Result) error {
	s, in := &p.summary, p.in
	var lines []string
	if s.Interrupted {
		lines = append(lines, in.T("interrupted"))
	}
	switch found := in.Plural(len(s.Findings), "1 finding", "%d findings"); {
	case s.Finding == nil && r.Runs == 0:
	case s.Finding == nil:
		lines = append(lines, in.F("Nothing was found in %d runs, in %.0f s. This is no proof.", r.Runs, s.Seconds))
	case s.Learnt == nil && !s.Interrupted:
		lines = append(lines, in.T("This needs no fault, so the search ends here. Fix it, and search again."))
	default:
		lines = append(lines, in.F("%s in %d runs, in %.0f s. One mistake can hide or cause another, so search again after a fix.", found, r.Runs, s.Seconds))
	}
	if r.Runs > 0 {
		lines = append(lines, in.F("The runs had %s.", r.Tried))
		lines = append(lines, p.keepNotes(r)...)
		lines = append(lines, in.F("The search cannot see: %s.", r.Unseen))
	}
	errs := []error{p.print(0, "", false)}
	for _, line := range lines {
		errs = append(errs, p.print(0, line, true))
	}
	if i := slices.IndexFunc(s.Findings, func(f *finding) bool { return f.Script != "" }); i >= 0 {
		_, err := fmt.Fprintln(p.text, say.Printable(in.F("To see a finding on the screen: %s", p.debugLine("--script", s.Findings[i].Script))))
		errs = append(errs, err)
	}
	return cmp.Or(errs...)
}

// keepNotes adds the notes of a search to the summary, and returns their sentences.
func (p *programExploration) keepNotes(r programsearch.Result) (lines []string) {
	for _, c := range r.Notes.Requests {
		p.summary.Requests = append(p.summary.Requests, requestCount{c.Request, c.Sent, c.Succeeded})
	}
	for _, note := range r.Notes.Sentences {
		p.summary.Notes, lines = append(p.summary.Notes, note.String()), append(lines, p.in.Say(note))
	}
	return lines
}

// debugLine returns the command line that gives a script to raftviz debug with a flag.
func (p *programExploration) debugLine(flag, file string) string {
	return shellLine(slices.Concat([]string{"raftviz", "debug", flag, file}, p.target.words()))
}

// again returns the command line that finds the same bug again, with only its seed.
func (p *programExploration) again(seed uint64) string {
	words := []string{"raftviz", "explore", "--seed", fmt.Sprint(seed), "--seeds", "1"}
	add := func(isGiven bool, flag string, value any) {
		if isGiven {
			words = append(words, flag, fmt.Sprint(value))
		}
	}
	add(p.Nodes != setting.Defaults().Nodes, "--nodes", p.Nodes)
	add(p.Steps != defaultRunSteps, "--steps", p.Steps)
	add(p.Faults != programsearch.Faults, "--faults", p.Faults)
	for _, request := range p.ownRequests {
		add(true, "--request", request)
	}
	if p.Safety {
		words = append(words, "--safety")
	}
	return shellLine(append(words, p.target.words()...))
}

// shellLine returns words as one line for a shell. A word with a control character gets the form $'…'.
func shellLine(words []string) string {
	escape := strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace
	return strings.Join(say.Each(words, func(word string) string {
		if say.OneLine(word) == word {
			return shellquote.Join(word)
		}
		return "$'" + say.OneLine(escape(word)) + "'"
	}), " ")
}
