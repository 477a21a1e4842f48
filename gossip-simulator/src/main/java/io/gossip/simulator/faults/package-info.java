/**
 * The faults of a {@link io.gossip.simulator.Simulation}. Each is a record that declares its own syntax, by which
 * {@link io.gossip.simulator.faults.FaultParser} reads and {@code toString} prints it.
 *
 * <h2>The grammar</h2>
 *
 * <pre>
 * script   = { timed ( ";" | end of line ) }                 # starts a comment
 * timed    = fault [ "at" time ] [ "for" time ]              by default from the start to the end
 * fault    = keyword { parameter }                           one of FaultParser.forms()
 * hosts    = share | count | name { "," name }               50% of the running ones, 3 of them, or n1,n7
 * links    = [ "from" hosts ] [ "to" hosts ]                 by default all
 * latency  = "fixed" time | "uniform" time time | "normal" time time | "lognormal" time sigma | "regions" time time
 * share    = number "%"
 * time     = { number ( "ns" | "us" | "ms" | "s" | "m" | "h" ) }      for instance 1m30s
 * </pre>
 *
 * <p>Hosts are chosen when the fault begins, among those with a running process.
 *
 * <p>To add a fault, write a record with a {@code Syntax}, list it in {@code RecordText.FAULTS}, give it a weight in
 * {@code ChaosGenerator} or {@code StoryGenerator}, and let {@code FaultParserTest} update the manual. A test fails if
 * one of these steps is missing.
 */
@NullMarked
package io.gossip.simulator.faults;

import org.jspecify.annotations.NullMarked;
