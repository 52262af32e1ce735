package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/internal/class"
	"raftviz/internal/class/sshserver"
	"raftviz/internal/gradebook"
	"raftviz/ui/config"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/screen/exit"
	"raftviz/walkthrough"
)

// serve has the values of the flags of raftviz serve.
type serve struct {
	look
	sshserver.Options
	homework bool
	// due is the deadline, nil for none. Without the flag, a resumed class keeps its own.
	due        *time.Time
	hasDueFlag bool
	// hasResumeFlag is set if the teacher has given a value to resume.
	resume, hasResumeFlag bool
	// setAside is the class that the teacher has not resumed. It is zero unless its files are kept.
	setAside class.SavedClass
	// chosenAddress is Address with the port that the system has chosen, "" if Address names a port.
	chosenAddress string
}

// classLessons are the lessons that the argument of raftviz serve names. first is nil without an argument, and course can be nil.
type classLessons struct {
	course *walkthrough.Course
	first  *walkthrough.Lesson
}

// all returns the lessons of the class.
func (c classLessons) all() []*walkthrough.Lesson {
	switch {
	case c.first == nil:
		return nil
	case c.course.IsFolder():
		return c.course.Lessons
	}
	return []*walkthrough.Lesson{c.first}
}

// guestSegmentBytes is the size of WAL segments. Each guest has at least three nodes, and etcd allocates two segments
// for each of them.
const guestSegmentBytes = 64 << 10

// The range of --memory. The least leaves room for the server itself and for a few usual clusters.
const minMemoryMiB, maxMemoryMiB = 128, 1 << 20

func newServe(in lang.Language) *cobra.Command {
	s := serve{Options: sshserver.Options{HostKey: config.StateFile("ssh_host_ed25519")}}
	var due string
	c := &cobra.Command{
		Use:        "serve [LESSON]",
		SuggestFor: []string{"classroom", "class", "teach", "teacher", "server", "host", "ssh", "share", "students"},
		Short:      in.T("show raftviz to others over SSH, so that they need to install nothing"),
		Long: in.T("raftviz serve gives everybody who connects with ssh the course and a lab of their own. They reach\n" +
			"no files and no shell. With a lesson, you present it in this terminal, and they follow, answer its questions,\n" +
			"and try things on clusters of their own. With --homework, or without a terminal, nobody presents: each student\n" +
			"finds the lesson in :walk.\n\n" +
			"By default, only this machine can connect. With another address, users need the code that raftviz prints,\n" +
			"or a key."),
		Example: "  raftviz serve\n  raftviz serve --listen :2222 election\n  raftviz serve --keys class.pub --hand-in homework week5.md\n" +
			"  raftviz serve --resume --listen :2222 election\n" +
			"  raftviz serve --homework --keys class.pub --hand-in homework --due 2027-03-21 lessons/",
		Args: oneArgument(0, "lessons", "serve NAME|FILE"),
		RunE: func(c *cobra.Command, args []string) (err error) {
			if _, err := s.read(c); err != nil {
				return err
			}
			if s.homework && len(args) == 0 {
				return say.Errorf("serve: --homework needs a lesson: raftviz serve --homework NAME|FILE|DIR")
			}
			s.hasDueFlag = c.Flags().Changed("due")
			if s.hasDueFlag && due != "none" {
				if s.due, err = parseDue(s.Language, "serve", due); err != nil {
					return err
				}
			}
			s.hasResumeFlag = c.Flags().Changed("resume")
			return s.run(c.Context(), args)
		},
	}
	flags := c.Flags()
	flags.StringVar(&s.Address, "listen", "127.0.0.1:2222", in.T("listen at `ADDRESS`; :2222 lets other machines connect"))
	flags.StringVar(&s.AuthorizedKeys, "keys", "", in.T("let only users in whose keys are in `FILE`, which has the format of authorized_keys"))
	flags.StringVar(&s.HandIn, "hand-in", "", in.T("collect solved tasks, and sessions from :hand-in, in the folder `DIR`"))
	flags.StringVar(&due, "due", "", in.T("show students the deadline `TIME`, and tell them if their work is late; none ends the deadline of a resumed class"))
	flags.BoolVar(&s.AsksCode, "code", false, in.T("ask for the code also on this machine, for example if a tunnel ends here"))
	flags.BoolVar(&s.homework, "homework", false, in.T("do not present the lesson; students take it on their own"))
	flags.BoolVar(&s.resume, "resume", false, in.T("go on with the saved class without asking; --resume=false begins a new one"))
	numberFlag(flags, &s.MemoryMiB, "memory", sshserver.DefaultMemoryMiB, minMemoryMiB, maxMemoryMiB,
		in.T("if the server keeps more than `N` MiB, close the clusters of the students who use most"))
	s.screenFlags(in, c)
	return c
}

// run serves a class until it ends. args has the name of its lessons, or nothing.
func (s *serve) run(ctx context.Context, args []string) error {
	if classesDir() == "" {
		return say.Errorf("serve: there is no home directory in which to save the class; set HOME or XDG_STATE_HOME")
	}
	disk.SetSegmentBytes(guestSegmentBytes)
	if !strings.HasPrefix(s.PageURL, "file:") { // students have no files of this machine
		s.Page = s.PageURL
	}
	server, err := sshserver.New(s.Options)
	if err != nil {
		return err
	}
	var lessons classLessons
	if len(args) > 0 {
		progress, _ := walkthrough.OpenProgress("")
		if lessons.course, lessons.first, err = walkthrough.Find(s.Language.Code(), args[0], progress); err != nil {
			return err
		}
	}
	defer claimTempDir()()
	server.Hall.SetLessons(lessons.all())
	s.chosenAddress = fillPort(s.Address, server.Addr())
	if err := s.keep(server, lessons.name()); err != nil {
		return err
	}
	server.Hall.Join = s.join(server)
	if s.hasDueFlag {
		server.Hall.SetDue(s.due)
	} else if kept := server.Hall.Start.Due; kept != nil {
		printDue(s.Language, *kept)
	}
	return s.reportEnd(server.Hall, s.hold(ctx, server, lessons))
}

// hold serves the class in the way that the flags and the terminal choose.
func (s *serve) hold(ctx context.Context, server *sshserver.Server, lessons classLessons) error {
	if lessons.first != nil && !s.homework && exit.CheckTerminal(exit.InsteadOfServe) == nil {
		ctx, stop := untilInterrupted(ctx)
		defer stop()
		return s.present(ctx, server, lessons)
	}
	ctx, stop := untilConfirmed(ctx, s.confirmEnd(server.Hall))
	defer stop()
	if lessons.first != nil {
		s.offerHomework(server.Hall, lessons.all())
	}
	return s.runUnattended(ctx, server, lessons.all())
}

// runUnattended serves without a presenter, until ctx ends. homework can be nil.
func (s *serve) runUnattended(ctx context.Context, server *sshserver.Server, homework []*walkthrough.Lesson) error {
	if warning := s.sharedNamesWarning(); warning != nil {
		fmt.Fprintln(os.Stderr, s.Say(warning))
	}
	fmt.Println(server.Hall.Join)
	ctx, stop := context.WithCancel(ctx)
	var printing sync.WaitGroup
	defer printing.Wait() // no warning may follow the last line
	defer stop()
	printing.Go(func() { warnOfTasks(ctx, server.Hall, homework) })
	printing.Go(func() { s.printWarnings(ctx, server.Hall) })
	s.offerPlaces(server.Hall)
	return server.Serve(ctx)
}

// offerHomework lets students take a lesson, or the lessons of a folder, on their own.
func (s *serve) offerHomework(hall *class.Hall, lessons []*walkthrough.Lesson) {
	hall.SetHomework(lessons)
	fmt.Println(s.F("nobody presents; students find this in :walk: %s", say.Printable((&walkthrough.Course{Lessons: lessons}).Names())))
	if s.HandIn == "" {
		fmt.Fprintln(os.Stderr, s.T("warning: no solution is collected; --hand-in DIR collects them"))
	}
}

// printWarnings prints the problems of a server without a presenter, until ctx ends.
func (s *serve) printWarnings(ctx context.Context, hall *class.Hall) {
	for warning := range hall.Warnings(ctx) {
		fmt.Fprintln(os.Stderr, s.Say(warning))
	}
}

// sharedNamesWarning names the students whom grade cannot tell apart. It returns nil for none.
func (s *serve) sharedNamesWarning() *say.Text {
	if info, err := os.Stat(s.AuthorizedKeys); err != nil || !info.Mode().IsRegular() {
		return nil // a pipe cannot be read again
	}
	keys, _ := readKeys(s.AuthorizedKeys) // the server reports the problems of the file
	names := gradebook.SharedNames(keys)
	if len(names) == 0 {
		return nil
	}
	return say.New("warning: several keys have one name: %s; give different people different names", say.Printable(strings.Join(names, " · ")))
}

// join says how others connect.
func (s *serve) join(server *sshserver.Server) string {
	host, port, _ := net.SplitHostPort(server.Addr().String())
	if ip := net.ParseIP(host); ip == nil || ip.IsUnspecified() {
		host = ownAddress()
	}
	line := fmt.Sprintf("ssh -p %s %s", port, host)
	if server.Code != "" {
		line += " · " + s.F("code %s", server.Code)
	}
	return line
}

// ownAddress returns the address of this machine in its network, or its name if it has none.
func ownAddress() string {
	addresses, _ := net.InterfaceAddrs()
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.IsPrivate() && n.IP.To4() != nil {
			return n.IP.String()
		}
	}
	name, _ := os.Hostname()
	return name
}

// present presents a lesson in this terminal, and serves the students until the presenter quits.
func (s *serve) present(ctx context.Context, server *sshserver.Server, of classLessons) error {
	progress, _ := walkthrough.OpenProgress("") // a presentation does not change the speaker's own progress
	presents := walkthrough.Present(lessons.PresentationFile())
	ctx, stop := context.WithCancel(ctx)
	var checking sync.WaitGroup
	defer checking.Wait()
	checking.Go(func() {
		server.Hall.AwaitPresenter(ctx) // the screen clears its status row when it opens the lesson
		warnOfTasks(ctx, server.Hall, of.all())
		if warning := s.sharedNamesWarning(); warning != nil && !server.Hall.HasWarning() {
			server.Hall.Warn(warning)
		}
	})
	served := make(chan error, 1)
	go func() {
		server.Hall.AwaitPresenter(ctx)
		served <- server.Serve(ctx)
	}()
	o := server.Hall.Present(lessons.Walk{Lesson: of.first, Course: of.course, Progress: progress, Presents: presents})
	o.Appearance = s.Appearance
	err := runScreen(ctx, o)
	stop()
	return errors.Join(err, <-served, presents.End())
}

// warnOfTasks tells the presenter about the first lesson with a wrong task. The class can see that screen, so the warning
// has no part of the task. The hall has one warning, and a problem of the keys or of the hand-ins is more urgent.
func warnOfTasks(ctx context.Context, hall *class.Hall, lessons []*walkthrough.Lesson) {
	for _, l := range lessons {
		if len(l.CheckTasks(ctx)) > 0 && !hall.HasWarning() {
			hall.Warn(say.New(`a task is wrong; run "raftviz walk check %s"`, say.Printable(l.File)))
			return
		}
	}
}
