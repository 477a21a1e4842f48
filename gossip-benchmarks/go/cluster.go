package main

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"
)

const (
	never     = -1.0 // it did not happen within the limit
	joinLimit = 180 * time.Second
	timeout   = 10 * time.Second // for a measured join or event
)

var lastPort atomic.Int64

// freePort gives a port nobody else in this process was given.
func freePort() int { return 20_000 + int(lastPort.Add(1)) }

// cluster is the nodes of one cluster, joined through the first of them.
type cluster struct {
	nodes       []*node
	joinSeconds float64
}

// startAtOnce starts one node, then all others at once, and waits until each knows all.
func startAtOnce(size int, limit time.Duration) *cluster {
	c := &cluster{nodes: make([]*node, size), joinSeconds: never}
	seed := freePort()
	first, err := create(seed)
	must(err)
	c.nodes[0] = first
	start := time.Now()
	var joining sync.WaitGroup
	for i := 1; i < size; i++ {
		port := freePort()
		joining.Go(func() { c.nodes[i] = startJoined(port, seed) })
	}
	joining.Wait()
	if size == 1 {
		c.joinSeconds = 0
	} else if await(limit-time.Since(start), func() bool { return c.complete(size) }) {
		c.joinSeconds = c.last(start, lastUp)
	}
	return c
}

// startInTurn starts the nodes one after another. One that gossip has missed joins again, instead of waiting for its push/pull.
func startInTurn(size int) *cluster {
	c, start := startAtOnce(1, timeout), time.Now()
	for len(c.nodes) < size {
		c.nodes = append(c.nodes, startJoined(freePort(), c.seed()))
	}
	for !await(2*time.Second, func() bool { return c.complete(size) }) {
		if time.Since(start) > joinLimit {
			must(fmt.Errorf("%d nodes have not found each other in %v", size, joinLimit))
		}
		for _, n := range c.nodes[1:] {
			if n.view().size() < size {
				_ = n.join(c.seed()) // or in the next round
			}
		}
	}
	return c
}

// await polls; the times reported are those at which the nodes were told, not those of the polls.
func await(limit time.Duration, done func() bool) bool {
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if done() {
			return true
		}
	}
	return false
}

func (c *cluster) seed() int { return c.nodes[0].view().port }

func (c *cluster) complete(size int) bool {
	for _, n := range c.nodes {
		if n.view().size() != size {
			return false
		}
	}
	return true
}

// failures counts live members that were declared dead, once for each node that did so.
func (c *cluster) failures() (sum int) {
	for _, n := range c.nodes {
		sum += len(n.view().failed())
	}
	return sum
}

func (c *cluster) seconds(start time.Time, what func(*view) time.Time) (seconds []float64) {
	for _, n := range c.nodes {
		if at := n.view().when(what); at.After(start) {
			seconds = append(seconds, at.Sub(start).Seconds())
		}
	}
	return seconds
}

// awaitAll waits until all nodes but one have seen something, and gives the seconds until the last of them did.
func (c *cluster) awaitAll(start time.Time, what func(*view) time.Time) float64 {
	if await(timeout, func() bool { return len(c.seconds(start, what)) == len(c.nodes)-1 }) {
		return c.last(start, what)
	}
	return never
}

func (c *cluster) last(start time.Time, what func(*view) time.Time) float64 {
	last := never
	for _, seconds := range c.seconds(start, what) {
		last = max(last, seconds)
	}
	return last
}

func (c *cluster) stop() {
	var stopping sync.WaitGroup
	for _, n := range c.nodes {
		stopping.Go(n.stop)
	}
	stopping.Wait()
}

// settle waits until the traffic of the joins has ended.
func (c *cluster) settle() {
	time.Sleep(2*time.Second + time.Duration(len(c.nodes))*100*time.Millisecond)
}

// pause lets the gossip about the last try end. The random part keeps the tries out of step with serf's timers.
func pause() { time.Sleep(time.Second + rand.N(200*time.Millisecond)) }
