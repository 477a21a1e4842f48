package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	deployLimit = 30 * time.Second
	zoneLimit   = 60 * time.Second
	zonesAtOnce = 3
)

// delays are the times from the changes of many members until each observer has each change.
type delays struct {
	observers []*node
	changes   []change
}

type change struct {
	start time.Time
	what  func(*view) time.Time
}

// begin says that a member changes now.
func (d *delays) begin(what func(*view) time.Time) {
	d.changes = append(d.changes, change{time.Now(), what})
}

// seconds is infinite for a delay that has not ended.
func (c change) seconds(observer *node) float64 {
	if at := observer.view().when(c.what); !at.IsZero() {
		return max(0, at.Sub(c.start).Seconds())
	}
	return math.Inf(1)
}

func (d *delays) over() bool {
	for _, c := range d.changes {
		if slices.ContainsFunc(d.observers, func(n *node) bool { return math.IsInf(c.seconds(n), 1) }) {
			return false
		}
	}
	return true
}

// record prints the median and the longest of all delays.
func (d *delays) record(scenario string, nodes, attempt int, metric string) {
	var seconds []float64
	for _, c := range d.changes {
		for _, n := range d.observers {
			seconds = append(seconds, c.seconds(n))
		}
	}
	slices.Sort(seconds)
	record(scenario, nodes, attempt, metric+"_median_s", orNever(seconds[len(seconds)/2]))
	record(scenario, nodes, attempt, metric+"_last_s", orNever(seconds[len(seconds)-1]))
}

func orNever(seconds float64) float64 {
	if math.IsInf(seconds, 1) {
		return never
	}
	return seconds
}

// deploy replaces a fifth of the members within a second. The new ones join three seconds before they get their tags.
func deploy(nodes, tries int) {
	c := startInTurn(nodes)
	c.settle()
	for attempt := range tries {
		deployOnce(c, attempt)
		time.Sleep(5 * time.Second) // the last news is through
	}
	c.stop()
}

func deployOnce(c *cluster, attempt int) {
	nodes := len(c.nodes)
	wave := max(1, nodes/5)
	old := slices.Clone(c.nodes[1 : 1+wave]) // the seed stays
	c.nodes = slices.Delete(c.nodes, 1, 1+wave)
	observers, failuresBefore := slices.Clone(c.nodes), c.failures()
	withinASecond(wave, func(int) { c.nodes = append(c.nodes, startJoined(freePort(), c.seed())) })
	fresh := c.nodes[len(observers):]
	time.Sleep(3 * time.Second)

	left, offered := &delays{observers: observers}, &delays{observers: observers}
	stopPolling := pollLeaving(observers)
	var running sync.WaitGroup
	withinASecond(wave, func(i int) {
		value := strconv.Itoa(fresh[i].view().port) + strings.Repeat("x", 90)
		offered.begin(seen(value))
		running.Go(func() { mention(fresh[i].update(value)) })
		left.begin(avoided(old[i].view().port))
		running.Go(func() { mention(old[i].leave()) })
	})
	await(deployLimit, func() bool { return left.over() && offered.over() })
	stopPolling()
	running.Wait()
	left.record("deploy", nodes, attempt, "avoided")
	offered.record("deploy", nodes, attempt, "offered")
	record("deploy", nodes, attempt, "wrongful_failures", float64(c.failures()-failuresBefore))
}

// mention goes on after an error: under load, serf stops waiting for its broadcast after five seconds, but still sends it.
func mention(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
}

func withinASecond(times int, step func(int)) {
	start := time.Now()
	for i := range times {
		time.Sleep(time.Second*time.Duration(i)/time.Duration(times) - time.Since(start))
		step(i)
	}
}

// pollLeaving reads the members of serf nodes every 20 ms. Serf has no event for a leave intent, but lists the member as leaving.
func pollLeaving(observers []*node) (stop func()) {
	stopped := make(chan struct{})
	go func() {
		for ticks := time.Tick(20 * time.Millisecond); ; {
			select {
			case <-stopped:
				return
			case <-ticks:
				for _, n := range observers {
					n.reportLeaving()
				}
			}
		}
	}()
	return func() { close(stopped) }
}

// zone silences a third of the members. Each try has a cluster of its own, and several run beside each other.
func zone(nodes, tries int) {
	for first := 0; first < tries; first += zonesAtOnce {
		var clusters []*cluster
		for range min(zonesAtOnce, tries-first) {
			clusters = append(clusters, startInTurn(nodes))
		}
		clusters[0].settle()
		var running sync.WaitGroup
		for i, c := range clusters {
			time.Sleep(3*time.Second + rand.N(time.Second))
			running.Go(func() { loseAThird(c, first+i) })
		}
		running.Wait()
		for _, c := range clusters {
			c.stop()
		}
	}
}

func loseAThird(c *cluster, attempt int) {
	nodes := len(c.nodes)
	lost := &cluster{nodes: c.nodes[nodes-max(1, nodes/3):]}
	c.nodes = c.nodes[:nodes-len(lost.nodes)]
	failed := &delays{observers: c.nodes}
	var ports []int
	for _, n := range lost.nodes {
		ports = append(ports, n.view().port)
		failed.begin(gone(n.view().port))
	}
	silence(ports)
	lost.stop() // or they would go on opening streams, from other ports
	await(zoneLimit, failed.over)
	failed.record("zone", nodes, attempt, "avoided") // applications are not told of suspicions
	failed.record("zone", nodes, attempt, "failed")
	wrongful := 0
	for _, n := range c.nodes {
		wrongful += len(slices.DeleteFunc(n.view().failed(), func(port int) bool { return slices.Contains(ports, port) }))
	}
	record("zone", nodes, attempt, "wrongful_failures", float64(wrongful))
}
