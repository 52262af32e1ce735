package class

import (
	"context"
	"sync"
)

// published is a value that one goroutine sets, and others wait for. They see the newest value, and may miss some before
// it. So a slow reader holds up nobody.
type published[T comparable] struct {
	mu    sync.Mutex
	value T
	// changed is closed when the value changes. It is nil while nobody waits.
	changed chan struct{}
}

func (p *published[T]) set(value T) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if value != p.value && p.changed != nil {
		close(p.changed)
		p.changed = nil
	}
	p.value = value
}

func (p *published[T]) get() T {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.value
}

// next waits until the value is another one than seen. ok is false if ctx has ended before.
func (p *published[T]) next(ctx context.Context, seen T) (value T, ok bool) {
	for {
		p.mu.Lock()
		if p.value != seen {
			defer p.mu.Unlock()
			return p.value, true
		}
		if p.changed == nil {
			p.changed = make(chan struct{})
		}
		changed := p.changed
		p.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
			return seen, false
		}
	}
}
