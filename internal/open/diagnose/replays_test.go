package diagnose

import "testing"

func TestAReplayedChangeIsNoNewOne(t *testing.T) {
	t.Parallel()
	const (
		adds   = "a1 # added member | added-peer-id=d1\n"
		goesOn = "a1 90 compacts 7"
		begins = "a1 # starting etcd server\n"
		added  = "was added"
	)
	checkStories(t, map[string]storyCase{
		"the end of a start": {repeat(begins+adds, "0") + goesOn, "", "", added},
		"etcd 3.3":           {"a1 0 starting server... [version: 3.3.27, cluster version: 3.3]\n" + repeat(adds, "0") + goesOn, "", "", added},
		"the sign is later":  {repeat(adds, "0") + "a1 0.1 starting initial election tick advance\n" + goesOn, "", "", added},
		"a slow start":       {"a1 0 starting an etcd server\n" + repeat(begins+adds, "40") + goesOn, "", "", added},
		"after the start":    {repeat(begins, "0") + repeat(adds, "40") + goesOn, "never-started?", added, ""},
		"before the start":   {repeat(adds, "0") + repeat(begins, "40") + goesOn, "never-started?", added, ""},
		"another's start":    {"b1 0 starting etcd server\n" + repeat(adds, "0") + goesOn, "never-started?", added, ""},
	})
}

func TestThePanicAboutAnUnknownPeer(t *testing.T) {
	t.Parallel()
	const (
		panics  = "a1 # unexpected removal of unknown remote peer | level=panic | remote-peer-id=c1\n"
		old     = "a1 # starting etcd server | local-server-version=3.5.0\n a1 # added member | added-peer-id=b1\n"
		upgrade = "upgrade"
		unknown = "the removal of a member that it does not know"
	)
	checkStories(t, map[string]storyCase{
		"etcd 3.5.0":      {repeat(old+panics, "0"), "panicked a1", upgrade, "was added"},
		"at each start":   {repeat("a1 # starting an etcd server\n"+old+panics, "0", "60"), "panicked a1, panicked a1", "2 times", "probably"},
		"no version":      {"a1 0 starting an etcd server\n" + repeat(panics, "0"), "panicked? a1", upgrade, ""},
		"another version": {"a1 0 starting an etcd server | etcd-version=3.5.9\n" + repeat(panics, "0"), "panicked a1", unknown, upgrade},
		"after the start": {"a1 0 starts\n" + repeat(panics, "60"), "panicked a1", unknown, upgrade},
		"another program": {repeat(panics, "0"), "panicked a1", unknown, upgrade},
	})
}
