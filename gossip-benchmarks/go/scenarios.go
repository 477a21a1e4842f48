package main

import (
	"fmt"
	"time"
)

const (
	smallBurst        = 100
	largeBurst        = 10_000
	largeBurstTimeout = 5 * time.Second

	idleWarmUp   = 120 * time.Second
	idleMeasured = 120 * time.Second
)

func startup(_, attempt int) {
	start := time.Now()
	n, err := create(freePort())
	must(err)
	record("startup", 1, attempt, "call_ms", time.Since(start).Seconds()*1000)
	n.stop()
}

func join(nodes, tries int) {
	for attempt := range tries {
		c := startAtOnce(nodes, timeout)
		record("join", nodes, attempt, "at_once_s", c.joinSeconds)
		c.stop()
		time.Sleep(500 * time.Millisecond)
	}

	// The cluster grows past its nominal size, because a leave would disturb the next join.
	c := startInTurn(max(1, nodes-tries/2))
	c.settle()
	for attempt := range tries {
		pause()
		port, start := freePort(), time.Now()
		c.nodes = append(c.nodes, startJoined(port, c.seed()))
		record("join", nodes, attempt, "one_s", c.awaitAll(start, up(port)))
	}
}

// payload has 100 bytes that begin with the name of its round.
func payload(round string, number int) string {
	return fmt.Sprintf("%-100s", fmt.Sprintf("%s:%d", round, number))
}

func event(nodes, tries int) {
	c := startInTurn(nodes)
	c.settle()
	for attempt := range tries {
		pause()
		value, sender := payload("event", attempt), c.nodes[attempt%nodes]
		sender.view().saw(value)
		start := time.Now()
		must(sender.broadcast(value))
		record("event", nodes, attempt, "all_s", c.awaitAll(start, seen(value)))
	}
}

func burst(nodes, tries int) {
	c := startInTurn(nodes)
	c.settle()
	for _, size := range []int{smallBurst, largeBurst} {
		for attempt := range tries {
			pause()
			seconds, percent := send(c, fmt.Sprintf("%d %d", size, attempt), size)
			record("burst", nodes, attempt, fmt.Sprintf("%d_s", size), seconds)
			record("burst", nodes, attempt, fmt.Sprintf("%d_percent", size), percent)
		}
	}
}

// send gives the seconds until all nodes have a burst, and the percentage of the node which has got fewest events.
func send(c *cluster, round string, size int) (seconds, percent float64) {
	for _, n := range c.nodes {
		n.view().expect(round + ":")
	}
	payloads := make([]string, size)
	for i := range payloads {
		payloads[i] = payload(round, i)
	}
	limit := timeout
	if size == largeBurst {
		limit = largeBurstTimeout
	}
	receivers, start := &cluster{nodes: c.nodes[1:]}, time.Now()
	for _, value := range payloads {
		must(c.nodes[0].broadcast(value))
	}
	fewest, seconds := 0, never
	if await(limit-time.Since(start), func() bool {
		fewest = size
		for _, n := range receivers.nodes {
			fewest = min(fewest, n.view().seen())
		}
		return fewest == size
	}) {
		seconds = receivers.last(start, lastSeen)
	}
	return seconds, 100 * float64(fewest) / float64(size)
}

func idle(nodes, tries int) {
	for attempt := range tries {
		heap := liveHeap()
		c := startAtOnce(nodes, joinLimit)
		time.Sleep(idleWarmUp)
		cpu, packets, bytes, start := cpuSeconds(), loopbackPackets(), loopbackBytes(), time.Now()
		time.Sleep(idleMeasured)
		cpu, packets, bytes = cpuSeconds()-cpu, loopbackPackets()-packets, loopbackBytes()-bytes
		nodeSeconds := float64(nodes) * time.Since(start).Seconds()
		record("idle", nodes, attempt, "cpu_s_per_node_min", cpu/nodeSeconds*60)
		record("idle", nodes, attempt, "packets_per_node_s", packets/nodeSeconds)
		record("idle", nodes, attempt, "bytes_per_node_s", bytes/nodeSeconds)
		record("idle", nodes, attempt, "heap_kb_per_node", (liveHeap()-heap)/float64(nodes))
		record("idle", nodes, attempt, "rss_kb_per_node", residentSet()/float64(nodes))
		c.stop()
	}
}
