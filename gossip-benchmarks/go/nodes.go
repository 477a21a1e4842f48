package main

import (
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strconv"

	"github.com/hashicorp/serf/serf"
)

const host = "127.0.0.1"

// version of the library that is measured, as linked.
func version() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, dependency := range info.Deps {
			if dependency.Path == "github.com/hashicorp/serf" {
				return dependency.Version
			}
		}
	}
	return "unknown"
}

// startJoined tries a few times; if that is in vain, the others will miss the node.
func startJoined(port, seed int) *node {
	n, err := create(port)
	must(err)
	for range 6 {
		if err = n.join(seed); err == nil {
			return n
		}
	}
	fmt.Fprintln(os.Stderr, "did not join:", err)
	return n
}

func portOf(name string) int {
	port, _ := strconv.Atoi(name[1:])
	return port
}

// node is one running node.
type node struct {
	v *view
	s *serf.Serf
}

func create(port int) (*node, error) {
	c := serf.DefaultConfig()
	c.NodeName = fmt.Sprintf("p%d", port)
	c.LogOutput, c.MemberlistConfig.LogOutput = io.Discard, io.Discard
	c.MemberlistConfig.BindAddr, c.MemberlistConfig.AdvertiseAddr = host, host
	c.MemberlistConfig.BindPort, c.MemberlistConfig.AdvertisePort = port, port
	events := make(chan serf.Event, 16384)
	c.EventCh = events
	v := newView(port)
	s, err := serf.Create(c)
	if err != nil {
		return nil, err
	}
	go func() {
		for {
			select {
			case <-s.ShutdownCh():
				return
			case e := <-events:
				switch e := e.(type) {
				case serf.MemberEvent:
					report(e, v)
				case serf.UserEvent:
					v.saw(string(e.Payload))
				}
			}
		}
	}()
	return &node{v, s}, nil
}

func report(change serf.MemberEvent, v *view) {
	for _, m := range change.Members {
		switch change.Type {
		case serf.EventMemberJoin:
			v.up(portOf(m.Name))
			if value, ok := m.Tags["v"]; ok {
				v.saw(value)
			}
		case serf.EventMemberFailed:
			v.down(portOf(m.Name), true)
		case serf.EventMemberLeave, serf.EventMemberReap:
			v.down(portOf(m.Name), false)
		case serf.EventMemberUpdate:
			v.saw(m.Tags["v"])
		}
	}
}

func (n *node) reportLeaving() {
	for _, m := range n.s.Members() {
		if m.Status == serf.StatusLeaving {
			n.v.leaving(portOf(m.Name))
		}
	}
}

func (n *node) view() *view { return n.v }

func (n *node) join(seed int) error {
	_, err := n.s.Join([]string{fmt.Sprintf("%s:%d", host, seed)}, true)
	return err
}

func (n *node) update(value string) error {
	return n.s.SetTags(map[string]string{"v": value})
}

func (n *node) broadcast(message string) error {
	return n.s.UserEvent("message", []byte(message), false)
}

func (n *node) leave() error {
	err := n.s.Leave()
	n.stop()
	return err
}

func (n *node) stop() { must(n.s.Shutdown()) }
