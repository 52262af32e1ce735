package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/internal/live/stepstream"
)

const (
	// retryTime is the time between two attempts to read a stream. It is watchedRetryTime if
	// another stream already has the same nodes.
	retryTime        = time.Second
	watchedRetryTime = 10 * time.Second
	// dialTimeout is the time in which a process must accept the connection, and then answer.
	dialTimeout = 5 * time.Second
	// dataTimeout is the time after which a stream without data is closed.
	dataTimeout = 10 * time.Second
	// pausedRetryTime is the time between two attempts to record a step while the Lab is paused.
	pausedRetryTime = 50 * time.Millisecond
)

// URLs splits the value of --watch at its commas. Each part is the URL of a process's API. URLs
// returns an error for the first part that is not valid.
func URLs(text string) ([]string, error) {
	var urls []string
	for u := range strings.SplitSeq(say.Narrow(text), ",") {
		if live.CheckURL(u) != nil {
			return nil, say.Errorf("%q is not the URL of a process's API; allowed is http://HOST:PORT, like http://127.0.0.1:12380", u)
		}
		urls = append(urls, strings.TrimSuffix(u, "/"))
	}
	return urls, nil
}

// Follow starts to read the steps of other processes into a live Lab. urls are the URLs of their
// APIs. stop ends this and waits until it has ended. Follow tries again every second if it cannot
// reach a process. It ignores a URL of this process itself.
//
// While the Lab is paused, Follow reads nothing. If another process makes too many steps in this
// time, Follow does not get all of them.
//
// If a process answers, but not with a stream that this version can read, Follow records a note, and sends its text
// to warnings. It does not wait for a receiver. stop closes the channel.
func Follow(lab *cluster.Live, urls []string) (warnings <-chan *say.Text, stop func()) {
	notes := make(chan *say.Text, len(urls))
	ctx, cancel := context.WithCancel(context.Background())
	var all sync.WaitGroup
	for _, u := range urls {
		w := &watcher{lab: lab, url: u, client: client(), warnings: notes}
		all.Go(func() { w.watch(ctx) })
	}
	return notes, sync.OnceFunc(func() {
		cancel()
		all.Wait()
		close(notes)
	})
}

// client returns an HTTP client that uses no proxy and follows no redirect.
func client() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			DialContext:           (&net.Dialer{Timeout: dialTimeout}).DialContext,
			ResponseHeaderTimeout: dialTimeout,
			DisableKeepAlives:     true,
			DisableCompression:    true,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// watcher reads the stream of one process.
type watcher struct {
	lab      *cluster.Live
	url      string
	client   *http.Client
	warnings chan<- *say.Text
	// warned is the last warning, "" if a step was read after it.
	warned string
}

// watch reads the stream until ctx is canceled. It connects again when the stream has ended.
func (w *watcher) watch(ctx context.Context) {
	for ctx.Err() == nil {
		feed := w.lab.RemoteFeed()
		err := w.readStream(ctx, feed)
		if errors.Is(err, realtime.ErrOwn) {
			return
		}
		wait := retryTime
		if errors.Is(err, realtime.ErrWatched) {
			wait = watchedRetryTime
		}
		_ = retryWhilePaused(ctx, func() error { return feed.End(say.New("its process sends no steps: %s", reason(err))) })
		select {
		case <-ctx.Done():
		case <-time.After(wait):
		}
	}
}

// warn reports why the stream cannot be read, unless it has just done so. It returns err.
func (w *watcher) warn(err error) error {
	text := say.New("%s cannot be watched: %s", w.url, say.OfError(err))
	if text.String() == w.warned {
		return err
	}
	w.warned = text.String()
	select {
	case w.warnings <- text:
	default:
	}
	w.lab.Lock()
	defer w.lab.Unlock()
	return cmp.Or(act.Note(w.lab.Sim, w.warned), err)
}

// reason returns the text of an error of readStream, without the URL.
func reason(err error) *say.Text {
	op, isOfNetwork := errors.AsType[*net.OpError](err)
	switch {
	case errors.Is(err, context.Canceled):
		return say.New("no data for %v", dataTimeout)
	case errors.Is(err, io.EOF):
		return say.New("it closed the connection")
	case isOfNetwork:
		return say.OfError(op.Err)
	}
	return say.OfError(err)
}

// readStream connects to the process and reads its stream until it ends. The error is never nil.
func (w *watcher) readStream(ctx context.Context, feed *realtime.RemoteFeed) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, w.url+Path, nil)
	if err != nil {
		return err
	}
	res, err := w.client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	switch got := res.Header.Get("Content-Type"); {
	case res.StatusCode != http.StatusOK || !strings.HasPrefix(got, contentType):
		return w.warn(say.Errorf("it answered with status %d and content type %q, not with steps", res.StatusCode, got[:min(len(got), 80)]))
	case got != contentType:
		return w.warn(say.Errorf("it runs another version of raftviz; upgrade the older one"))
	}
	from := &body{Reader: res.Body, timeout: time.AfterFunc(dataTimeout, cancel)}
	r := &reader{decoder: stepstream.NewDecoder(from)}
	for {
		s, err := r.next()
		switch {
		case err == nil:
			w.warned = ""
		case errors.Is(err, from.err), errors.Is(err, io.ErrUnexpectedEOF): // the connection has ended
			return err
		case r.last == nil: // the feed has no node yet, so its end would record nothing
			return w.warn(err)
		default:
			return err
		}
		if err := retryWhilePaused(ctx, func() error { return feed.Take(s) }); err != nil {
			return err
		}
	}
}

// body reads a response. It cancels the request if no data comes for dataTimeout.
type body struct {
	io.Reader
	timeout *time.Timer
	// err is the error of the last Read.
	err error
}

func (b *body) Read(p []byte) (n int, err error) {
	b.timeout.Reset(dataTimeout)
	defer b.timeout.Stop()
	n, b.err = b.Reader.Read(p)
	return n, b.err
}

// reader converts the steps of a stream to the steps that a RemoteFeed takes.
type reader struct {
	decoder *stepstream.Decoder
	// last is the last step that was read, nil for none.
	last *view.Step
}

// next reads the next step. The error is io.EOF at the end of the stream.
func (r *reader) next() (*realtime.RemoteStep, error) {
	s, begins, err := r.decoder.Decode()
	if err != nil {
		return nil, err
	}
	w := &realtime.RemoteStep{Whole: begins, Kind: s.Kind, Node: s.Node, Stage: s.Stage, Message: s.Message, Events: s.Events}
	var before []*view.Node
	switch {
	case !begins:
		before = r.last.Nodes
	case r.last != nil:
		w.Skipped = max(s.View.Step-r.last.View.Step-1, 0)
	}
	for _, n := range s.Nodes {
		if n.ID > view.MaxNodes {
			return nil, fmt.Errorf("node %v cannot be in a live cluster; allowed are n1..n%d", n.ID, view.MaxNodes)
		}
		if !slices.Contains(before, n) {
			w.Nodes = append(w.Nodes, n)
		}
	}
	for _, e := range s.Events {
		if !ofNode(e.Kind) {
			return nil, fmt.Errorf("event %v does not come from a node", e.Kind)
		}
	}
	for _, m := range r.decoder.Messages {
		m.ID = -m.ID // as realtime.RemoteStep requires
	}
	r.last = s
	return w, nil
}

// retryWhilePaused calls do again while it returns ErrPaused, and returns its first other result. If
// ctx ends before, it returns the error of ctx.
func retryWhilePaused(ctx context.Context, do func() error) error {
	for range endpoint.Every(ctx, pausedRetryTime) {
		if err := do(); !errors.Is(err, realtime.ErrPaused) {
			return err
		}
	}
	return ctx.Err()
}
