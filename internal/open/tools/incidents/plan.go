//go:build linux

package main

import (
	"math/rand/v2"
	"slices"

	"raftviz/internal/open/tools/etcdtest"
)

// scenario is a fault or a maintenance operation, with what it needs.
type scenario struct {
	run   func(*injector)
	needs needs
}

type needs int

const (
	peers        needs = 1 << iota // at least three voters
	proxies                        // links that can be cut
	alone                          // no second scenario
	newerVersion                   // a version to upgrade to
	olderVersion                   // a version that is too old for the cluster
	oneVersion                     // no mix of versions
	smallQuota
	corruptionCheck
	peerTLS
	authentication
)

// common are the faults that can be added to another scenario.
var common = []scenario{
	{(*injector).kill, 0},
	{(*injector).stop, 0},
	{(*injector).pause, peers},
	{(*injector).slowDisk, 0},
	{(*injector).isolate, peers | proxies},
	{(*injector).shortCut, peers | proxies},
}

// scenarios has the common faults twice, so that they are more frequent. A change gives each seed another plan.
var scenarios = slices.Concat(common, common, []scenario{
	{(*injector).nothing, alone},
	{(*injector).nothing, alone},
	{(*injector).defragment, alone},
	{(*injector).moveLeader, peers | alone},
	{(*injector).upgrade, alone | newerVersion | oneVersion},
	{(*injector).replace, peers | alone | oneVersion},
	{(*injector).grow, alone},
	{(*injector).restore, alone | oneVersion},
	{(*injector).forceNewCluster, peers | alone},
	{(*injector).splitBrain, peers | proxies | alone},
	{(*injector).partition, peers | proxies},
	{(*injector).cutLink, peers | proxies},
	{(*injector).cutOneWay, peers | proxies},
	{(*injector).killMajority, peers | alone},
	{(*injector).crashLoop, 0},
	{(*injector).wrongFlag, 0},
	{(*injector).addressInUse, 0},
	{(*injector).noPermission, 0},
	{(*injector).lockedDatabase, 0},
	{(*injector).wrongCertificate, 0},
	{(*injector).damage, 0},
	{(*injector).wipe, peers | alone},
	{(*injector).oldCopy, peers | alone},
	{(*injector).startRemoved, peers},
	{(*injector).otherCluster, peers},
	{(*injector).neverStart, peers | alone},
	{(*injector).fillDatabase, smallQuota},
	{(*injector).corrupt, peers | alone | corruptionCheck | oneVersion},
	{(*injector).expireCertificate, peers | peerTLS},
	{(*injector).foreignCertificate, peers | peerTLS},
	{(*injector).refuseClients, alone | authentication},
	{(*injector).joinTooOld, peers | alone | olderVersion | oneVersion},
	{(*injector).restoreOne, peers | alone | oneVersion},
	{(*injector).moveWithoutUpdate, peers | alone},
	{(*injector).move, peers | alone},
	{(*injector).defragmentLarge, alone},
	{(*injector).loadHeavily, alone},
	{(*injector).loadHeavily, peers | alone},
})

// plan is what a seed decides. It does not decide who wins an election, so two recordings of a seed differ.
type plan struct {
	scenarios        []scenario
	version          string
	flags            []string
	voters           int
	learner, proxied bool
	peerTLS, auth    bool
	// upgraded is the number of voters that run the next version.
	upgraded int
	// lasting is set if the first fault is not repaired.
	lasting bool
}

func planOf(seed int, random *rand.Rand) plan {
	first := scenarios[seed%len(scenarios)] // Consecutive seeds cover all scenarios.
	p := plan{scenarios: []scenario{first}, voters: oneOf(random, 1, 3, 3, 3, 5), learner: random.IntN(5) == 0, lasting: random.IntN(3) == 0}
	n := first.needs
	if second := oneOf(random, common...); n&alone == 0 && n&second.needs&proxies == 0 && random.IntN(5) < 2 {
		p.scenarios = append(p.scenarios, second)
		n |= second.needs | peers
	}
	if n&peers != 0 && p.voters == 1 {
		p.voters = oneOf(random, 3, 5)
	}
	p.proxied = n&proxies != 0 || random.IntN(5) == 0
	p.peerTLS = n&peerTLS != 0 || random.IntN(4) == 0
	p.auth = n&authentication != 0 || random.IntN(4) == 0
	p.chooseVersions(n, random)
	p.chooseFlags(n, random)
	return p
}

func (p *plan) chooseVersions(n needs, random *rand.Rand) {
	if n&oneVersion == 0 && random.IntN(4) == 0 {
		p.upgraded = random.IntN(p.voters)
	}
	versions := etcdtest.Versions
	switch {
	case n&newerVersion != 0, p.upgraded > 0:
		versions = versions[:len(versions)-1]
	case n&olderVersion != 0:
		versions = versions[1:]
	}
	p.version = oneOf(random, versions...)
}

func (p *plan) chooseFlags(n needs, random *rand.Rand) {
	flag := func(wanted bool, flag string) {
		if wanted {
			p.flags = append(p.flags, flag)
		}
	}
	flag(random.IntN(2) == 0 && p.version == "3.4", "--logger=zap")
	flag(random.IntN(8) == 0, "--pre-vote=false") // This is the default of 3.4.
	flag(random.IntN(3) == 0, "--snapshot-count=40")
	flag(n&smallQuota != 0, "--quota-backend-bytes=1000000")
	flag(n&corruptionCheck != 0 && p.version < "3.6", "--experimental-corrupt-check-time=3s")
	flag(n&corruptionCheck != 0 && p.version >= "3.6", "--corrupt-check-time=3s")
}

func oneOf[T any](random *rand.Rand, all ...T) T { return all[random.IntN(len(all))] }
