package class

import (
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/ui/internal/screen"
)

// This file restores the screens that the guard has closed, or that a guest had before the server was restarted.

// loss has the closed screens of a guest. Only updates of their screens use it.
type loss struct {
	// isLossNew reports that the guard has closed screens, and that no screen has said so yet.
	isLossNew bool
	// hadLoss reports that the guard has ever closed screens.
	hadLoss bool
	// lostAt is when a screen has first said so. It is zero again after the next accepted key.
	lostAt time.Time
	// shelved has the screens that are not yet restored, the oldest first. dropped counts those beyond maxShelved.
	shelved []*screen.Shelved
	dropped int
	// reopens is the number of the first shelved screens that were open in a saved place. isReturning is set until they
	// begin to open.
	reopens     int
	isReturning bool
	// news has what the guest must know about their saved place, until a screen has shown it.
	news []*say.Text
}

const (
	// readingTime is how long a guest's keys are dropped after the loss. They were meant for the closed screens, and would hide
	// the reason.
	readingTime = 2 * time.Second
	// maxShelved limits the memory of a guest who loses screens again and again, and restores none.
	maxShelved = 8
)

func (l *loss) noteLoss(closed []*screen.Shelved) {
	l.isLossNew, l.hadLoss = true, true
	l.reopens, l.isReturning = 0, false
	l.shelved = append(l.shelved, closed...)
	for len(l.shelved) > maxShelved {
		l.removeOldest()
		l.dropped++
	}
}

func (l *loss) removeOldest() { l.shelved = slices.Delete(l.shelved, 0, 1) }

// welcomeBack opens the screens of a saved place as soon as the first screen has started, and then shows the news.
func (l *loss) welcomeBack(m *screen.Model) {
	if !l.isReturning && len(l.news) == 0 {
		return
	}
	_, hasStarted := m.Scene()
	switch {
	case !hasStarted || m.Busy():
	case l.isReturning:
		l.isReturning = false
		l.restore(m)
	case l.reopens == 0:
		m.OpenText(m.T("your place"), strings.Join(l.takeNews(m), "\n"))
	}
}

func (l *loss) takeNews(m *screen.Model) []string {
	lines := say.Each(l.news, func(t *say.Text) string { return m.Say(t) })
	l.news = nil
	return lines
}

// showLoss opens the offer. It keeps the reason in the status row, until the guest presses a key.
func (l *loss) showLoss(m *screen.Model) {
	if l.isLossNew && !m.Busy() {
		l.isLossNew, l.lostAt = false, time.Now()
		if len(l.shelved) > 0 {
			m.OpenMenu(screen.Menu{Title: m.T("the server is out of memory, and has closed your clusters"), Items: l.offerItems})
		}
	}
	if !l.lostAt.IsZero() {
		m.ShowError(m.T("the server is out of memory, and has closed your clusters"))
	}
}

func (l *loss) offerItems(m *screen.Model) []screen.Item {
	later := m.T("your commands are kept; :recover restores your work")
	return []screen.Item{
		{Key: "r", Does: m.T("restore your work"), About: m.T("your commands run again, as far as they fit into the memory"), Act: l.restore},
		{Key: "l", Does: m.T("do that later, with :recover"), About: later, Act: func(m *screen.Model) { m.ShowAnswer(later) }},
	}
}

// lossWords returns the word of the prompt that accepts the offer later, nil before the first loss.
func (l *loss) lossWords() []screen.PromptWord {
	if !l.hadLoss {
		return nil
	}
	return []screen.PromptWord{{Name: "recover", About: "restore your work", Run: func(m *screen.Model, _ []string) { l.restore(m) }}}
}

func (l *loss) restore(m *screen.Model) {
	if len(l.shelved) == 0 {
		m.ShowAnswer(m.T("nothing is left to restore"))
		return
	}
	if m.Refuse(screen.WhyBusy(m)) {
		return
	}
	m.ClearStatus()
	l.restoreNext(m, 0)
}

// restoreNext opens the oldest shelved screen, and then the others above it. Each says what it lacks. partial counts the
// screens before it that lack something.
func (l *loss) restoreNext(m *screen.Model, partial int) {
	m.Open(l.shelved[0].Options(func(m *screen.Model, leftOut []string) {
		l.removeOldest()
		endsReturn := l.reopens == 1
		l.reopens = max(l.reopens-1, 0)
		if endsReturn {
			leftOut = append(leftOut, l.takeNews(m)...)
		}
		l.report(m, leftOut, partial)
		if len(l.shelved) > 0 && !endsReturn {
			l.restoreNext(m, partial+min(len(leftOut), 1))
		}
	}))
}

// report says on a restored screen what was left out.
func (l *loss) report(m *screen.Model, lines []string, partial int) {
	if partial > 0 {
		lines = append(lines, m.T("A screen below this one lacks commands. It names them when you return to it."))
	}
	if l.dropped > 0 && len(l.shelved) == 0 {
		lines = append(lines, m.F("Only your newest %d screens were kept.", maxShelved))
		l.dropped = 0
	}
	if len(lines) == 0 {
		m.ShowNote(m.T("your work is restored"))
		return
	}
	m.ShowNote(m.T("a part of your work is restored"))
	m.OpenText(m.T("a part of your work is restored"), strings.Join(lines, "\n"))
}
