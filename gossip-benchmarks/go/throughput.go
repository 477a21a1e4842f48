package main

import (
	"fmt"
	"strings"
	"time"
)

const (
	throughputName = "throughput"
	secondsARate   = 5
	burst          = 10_000

	// No higher rate is tried after this many in a row were too high. A single one may be bad luck.
	misses = 2

	// What counts as keeping up.
	shortDrain = time.Second

	rateLimit  = 5 * time.Second
	burstLimit = 30 * time.Second
)

var rates = []int{10, 30, 50, 100, 200, 500, 1_000, 5_000, 10_000, 20_000, 50_000}

// outcome is what became of the messages of one rate.
type outcome struct {
	delivered float64       // the share of them that came, at the node that got least
	drain     time.Duration // from when the last one was due to be sent until the last arrival
	cpu       float64
}

func throughput(nodes, tries int) {
	for attempt := range tries {
		for _, measure := range []func(*cluster, int){growingRates, oneBurst} {
			c := startCluster(nodes)
			if !c.joined() {
				record(throughputName, nodes, attempt, notJoined, 1)
				return
			}
			c.settle()
			measure(c, attempt)
			c.stop()
		}
	}
}

func oneBurst(c *cluster, attempt int) {
	nodes := len(c.nodes)
	o := send(c, "burst", burst, 0, burstLimit)
	record(throughputName, nodes, attempt, "burst_delivered_percent", o.delivered*100)
	record(throughputName, nodes, attempt, "burst_drain_s", o.drain.Seconds())
	record(throughputName, nodes, attempt, "burst_cpu_s", o.cpu)
}

func growingRates(c *cluster, attempt int) {
	nodes := len(c.nodes)
	var sustained, missed int
	for _, rate := range rates {
		o := send(c, fmt.Sprintf("rate %d", rate), rate*secondsARate, secondsARate*time.Second, rateLimit)
		record(throughputName, nodes, attempt, fmt.Sprintf("delivered_percent_at_%d", rate), o.delivered*100)
		record(throughputName, nodes, attempt, fmt.Sprintf("drain_s_at_%d", rate), o.drain.Seconds())
		record(throughputName, nodes, attempt, fmt.Sprintf("cpu_s_at_%d", rate), o.cpu)
		if o.delivered == 1 && o.drain <= shortDrain {
			sustained, missed = rate, 0
		} else if missed++; missed == misses {
			break
		}
		time.Sleep(2 * time.Second)
	}
	record(throughputName, nodes, attempt, "sustained_per_s", float64(sustained))
}

// send spreads messages from the first node to all others over a period, and then waits for them up to the limit.
func send(c *cluster, round string, total int, period, limit time.Duration) outcome {
	for _, n := range c.nodes {
		n.view().expect(round + ":")
	}
	padding, sender := strings.Repeat("x", 80), c.nodes[0]
	cpu, start := cpuSeconds(), time.Now()
	for i := range total {
		for time.Since(start) < period*time.Duration(i+1)/time.Duration(total) {
			time.Sleep(time.Millisecond)
		}
		message := fmt.Sprintf("%s:%06d:%s", round, i, padding)
		sender.view().saw(message)
		must(sender.broadcast(message))
	}
	due := start.Add(period)
	least, last := 0, due
	for least < total && time.Since(due) < limit {
		time.Sleep(10 * time.Millisecond)
		least = total
		for _, n := range c.nodes[1:] {
			seen, at := n.view().news()
			least = min(least, seen)
			if at.After(last) {
				last = at
			}
		}
	}
	return outcome{float64(least) / float64(total), last.Sub(due), cpuSeconds() - cpu}
}
