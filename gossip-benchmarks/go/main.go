// Command peers-go runs the scenarios of io.gossip.benchmarks.peers with Go's serf: many nodes in one process on
// 127.0.0.1, with the library's settings for a LAN. It prints one measurement a line, with tabs between the fields.
//
//	peers-go SCENARIO NODES TRIES
//
// The script gossip-benchmarks/compare describes the scenarios.
package main

import (
	"fmt"
	"os"
	"strconv"
)

var scenarios = map[string]func(nodes, tries int){
	"join": join, "event": event, "burst": burst, "startup": startup, "idle": idle, "deploy": deploy, "zone": zone,
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "fatal:", err)
		os.Exit(1)
	}
}

func main() {
	if len(os.Args) != 4 || scenarios[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: peers-go SCENARIO NODES TRIES")
		os.Exit(2)
	}
	nodes, err := strconv.Atoi(os.Args[2])
	must(err)
	tries, err := strconv.Atoi(os.Args[3])
	must(err)
	scenarios[os.Args[1]](nodes, tries)
}
