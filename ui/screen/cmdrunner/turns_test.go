package cmdrunner

import (
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestLongCommandsDoNotHoldUpShortOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const long = 30
		all := NewTurns(1)
		var taken, stop atomic.Int32
		var running sync.WaitGroup
		defer running.Wait()
		for range long {
			running.Go(func() {
				one := turn{Turns: all}
				one.begin()
				defer one.end()
				for stop.Load() == 0 {
					time.Sleep(time.Millisecond) // a step
					before := one.ends
					if one.next(); one.ends != before {
						taken.Add(1)
					}
				}
			})
		}
		defer stop.Store(1)
		for taken.Load() < 2*long { // until all of them are long commands
			one := turn{Turns: all}
			one.begin()
			one.end()
		}
		before := taken.Load()
		for range 10 {
			short := turn{Turns: all}
			short.begin()
			short.end()
		}
		if turns := taken.Load() - before; turns > 5*10 {
			t.Errorf("10 short commands waited for %d turns of long ones", turns)
		}
	})
}

func TestCommandsWaitAsSoonAsAKeyOfThePresenterIsRead(t *testing.T) {
	terminal, keyboard, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	defer keyboard.Close()
	if _, err := keyboard.WriteString("2"); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		all := NewTurns(1)
		command := turn{Turns: all}
		command.begin()
		defer command.end()
		began, key := time.Now(), make([]byte, 8)
		if n, err := all.Hushing(terminal).Read(key); err != nil || string(key[:n]) != "2" {
			t.Fatalf("read %q, %v", key[:n], err)
		}
		if command.next(); time.Since(began) != quietTime {
			t.Errorf("the command waited for %v, want %v", time.Since(began), quietTime)
		}
	})
}

func TestASlowStepHoldsUpNoOtherGuest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, begin := NewTurns(1), time.Now()
		slow, other := &turn{Turns: all}, &turn{Turns: all}
		slow.begin()
		other.begin()
		slow.end()
		if waited := time.Since(begin); waited != maxTurn || len(all.running) != 1 {
			t.Errorf("the other guest has waited %v, and %d turns are taken", waited, len(all.running))
		}
	})
}
