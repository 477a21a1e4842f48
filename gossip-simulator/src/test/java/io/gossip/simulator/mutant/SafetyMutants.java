package io.gossip.simulator.mutant;

import static io.gossip.simulator.mutant.Mutant.replace;
import static io.gossip.simulator.mutant.Mutant.weave;

import io.gossip.memberlist.MutantAdvice;
import io.gossip.serf.internal.member.SerfAdvice;
import java.util.List;
import net.bytebuddy.implementation.ExceptionMethod;
import net.bytebuddy.implementation.FixedValue;
import net.bytebuddy.implementation.StubMethod;

/** Mutants that break safety rules. */
final class SafetyMutants {

    private static final String LAN = ", profile lan, packet 1400: ";
    private static final String FULL = LAN + "full 30% 4 at 1s for 20s";
    private static final String CUTS = LAN + "partition 50% at 1s for 8s; partition 30% out at 15s for 9s";
    private static final String FLAPPING_PARTITION = ", profile hasty, packet 1400: "
            + "flip 3s 1s partition 50% at 1s for 40s; delay uniform 0s 1s at 1s for 40s";

    /** Old messages arrive again, also about nodes that have left, died or moved since. */
    private static final String ECHOES = ", profile hasty, packet 1400: duplicate 50% 1s 20s; "
            + "crash 30% moved at 1s for 5s; leave 30% at 8s for 10s; crash 30% at 20s for 10s; leave 30% moved at 35s for 5s";

    /** Some crash, some leave, some are declared dead; nodes that are gone are forgotten later, unless they return. */
    private static final String SERF =
            ", profile hasty, packet 1400, serf: leave 30% at 1s for 40s; crash 30% at 5s for 50s; partition 30% at 10s for 30s";

    private static final String SLOW =
            ", profile hasty, packet 1400: " + "flip 3s 1s stall 50% at 1s for 30s; delay uniform 0s 2s at 1s for 30s";

    private static final String TROUBLE =
            ", profile lan, packet 1400, applications 1024: delegate blocks 50% at 1s for 20s;"
                    + " delegate throws 50% at 2s for 20s; meta 50% 100 at 5s for 1s";

    private SafetyMutants() {}

    static List<Mutant> all() {
        return List.of(
                new Mutant(
                        "S1",
                        "an older announcement counts as a newer one",
                        weave("MemberEntry.isNews", MutantAdvice.Older.class),
                        "nodes 8" + SLOW,
                        1),
                new Mutant(
                        "S2",
                        "accusations of nodes that are gone are not remembered",
                        replace("MemberEntry.accuse", StubMethod.INSTANCE),
                        "nodes 8, profile hasty, packet 1400: flip 4s 1s partition 50% at 1s for 40s; "
                                + "delay uniform 0s 2s at 1s for 40s; restart 50% 300ms 2s at 1s for 30s",
                        5),
                new Mutant(
                        "S2",
                        "a later suspicion of a suspect is only a confirmation",
                        weave("Membership.suspect", MutantAdvice.Forgetful.class),
                        "nodes 16, profile hasty, packet 1400: "
                                + "reorder 50% 500ms at 1s for 30s; starve 50% 300ms 900ms at 1s for 30s; loss 10% at 1s for 30s",
                        3),
                new Mutant(
                        "S3",
                        "every announcement is news",
                        replace("MemberEntry.isNews", FixedValue.value(true)),
                        "nodes 8" + CUTS,
                        3),
                new Mutant(
                        "S3",
                        "nodes that left are forgotten at once",
                        replace("FailureDetector.forgetLeaversAfterNanos", FixedValue.value(0L)),
                        "nodes 8" + LAN + "leave 30% at 1s for 30s",
                        1),
                new Mutant(
                        "S3",
                        "nodes that left are remembered no longer than dead ones",
                        weave("FailureDetector.forgetLeaversAfterNanos", MutantAdvice.LikeTheDead.class),
                        "nodes 8, profile hasty, packet 1400: leave 30% at 1s for 30s",
                        1),
                new Mutant(
                        "S4",
                        "an observer raises the incarnation of a suspect",
                        weave("MemberEntry.snapshot", MutantAdvice.Invent.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S5",
                        "an accusation of oneself is one like any other",
                        replace("MemberMessageRouter.isSelf", FixedValue.value(false)),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S6", "no node refutes", replace("OwnState.refute", StubMethod.INSTANCE), "nodes 8" + CUTS, 1),
                new Mutant(
                        "S7",
                        "new meta comes with the old incarnation",
                        weave("OwnState.announce", MutantAdvice.SameIncarnation.class),
                        "nodes 8" + LAN + "meta 50% 100 at 5s for 10s",
                        1),
                new Mutant(
                        "S8",
                        "a node is taken in twice",
                        weave("MemberTable.add", MutantAdvice.Twice.class),
                        "nodes 5" + LAN,
                        1),
                new Mutant(
                        "S9",
                        "deaths are not reported",
                        weave("DelegateInvoker.changed", MutantAdvice.Tactful.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S10",
                        "the longest suspicion is too short",
                        replace("Suspicion.longestNanos", FixedValue.value(1L)),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S10",
                        "a suspicion never ends",
                        replace("Membership.suspicionExpired", StubMethod.INSTANCE),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S10",
                        "a pause gives back more than it took",
                        weave("Suspicion.extend", MutantAdvice.Generous.class),
                        "nodes 8, profile hasty, packet 1400: loss 30% at 1s for 20s; flip 1s 1s freeze 50% at 1s for 20s",
                        1),
                new Mutant(
                        "S11",
                        "one confirmation too many is counted",
                        weave("Suspicion.confirmations", MutantAdvice.OneMore.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S12",
                        "a suspect is dead at once",
                        weave("Membership.suspect", MutantAdvice.Rash.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S13",
                        "any ack will do",
                        weave("PendingAcks.acked", MutantAdvice.AnyAck.class),
                        "nodes 8" + LAN + "duplicate 15% 0s 3s at 1s for 30s; delay uniform 0s 2s at 2s for 30s",
                        5),
                new Mutant(
                        "S14",
                        "health has no bounds",
                        weave("LocalHealth.adjust", MutantAdvice.Unclamped.class),
                        "nodes 5" + CUTS,
                        1),
                new Mutant(
                        "S15",
                        "encryption is taken to cost no room",
                        replace("PacketFraming.gossipOverhead", FixedValue.value(0)),
                        "nodes 20, profile hasty, encrypted, packet 560: meta 100% 30 at 1s for 1s",
                        1),
                new Mutant(
                        "S16",
                        "news is sent without end",
                        replace("BroadcastQueue.retransmitLimit", FixedValue.value(1000)),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S16",
                        "news is sent as often as in the largest cluster there was",
                        weave("BroadcastQueue.retransmitLimit", MutantAdvice.Nostalgic.class),
                        "nodes 6, profile hasty, packet 1400: kill 3 at 1s; meta 50% 9 at 60s for 1s",
                        1),
                new Mutant(
                        "S16",
                        "every accusation is answered, also one that is new or passed on",
                        weave("RefutationRepeater.accused", MutantAdvice.Talkative.class),
                        "nodes 8" + FLAPPING_PARTITION,
                        3),
                new Mutant(
                        "S16",
                        "accusers are answered twice",
                        weave("RefutationRepeater.tell", MutantAdvice.Insistent.class),
                        "nodes 8" + FLAPPING_PARTITION,
                        3),
                new Mutant(
                        "S16",
                        "nodes that have not asked are corrected, too",
                        weave("RefutationRepeater.accused", MutantAdvice.Officious.class),
                        "nodes 8" + FLAPPING_PARTITION,
                        3),
                new Mutant(
                        "S16",
                        "it is asked again and again before the verdict",
                        weave("DeathConfirmation.ask", MutantAdvice.Nosy.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S16",
                        "calls back twice for one packet",
                        weave("RefutationRepeater.objection", MutantAdvice.Hoarse.class),
                        "nodes 8" + ECHOES,
                        3),
                new Mutant(
                        "S16",
                        "calls back the recently dead",
                        weave("RefutationRepeater.objection", MutantAdvice.Mourning.class),
                        "nodes 8" + ECHOES,
                        3),
                new Mutant(
                        "S16",
                        "calls back a node that is somewhere else",
                        weave("RefutationRepeater.objection", MutantAdvice.Elsewhere.class),
                        "nodes 8" + ECHOES,
                        3),
                new Mutant(
                        "S16",
                        "a node that claims a name is told everything again and again",
                        weave("NameClaims.tell", MutantAdvice.Repetitive.class),
                        "nodes 8, profile lan, packet 1400, reclaim 1s: crash 30% silent moved at 2s for 1s",
                        1),
                new Mutant(
                        "S16",
                        "broadcasts are sent without end",
                        weave("BroadcastQueue.take", MutantAdvice.Endless.class),
                        "nodes 8" + LAN + "broadcast 1 3 100 at 1s",
                        1),
                new Mutant(
                        "S17",
                        "nodes that left are never forgotten",
                        replace("FailureDetector.forgetLeaversAfterNanos", FixedValue.value(Long.MAX_VALUE)),
                        "nodes 8, profile hasty, packet 1400: leave 30% renamed at 1s for 120s",
                        1),
                new Mutant(
                        "S17",
                        "there is always room for one more node",
                        replace("MessageValidator.mayEnter", FixedValue.value(true)),
                        "nodes 8" + FULL,
                        1),
                new Mutant(
                        "S33",
                        "a full node answers no pings",
                        weave("PacketReceiver.answer", MutantAdvice.FullAndSilent.class),
                        "nodes 8" + FULL,
                        1),
                new Mutant(
                        "S33",
                        "a full node probes no members",
                        weave("FailureDetector.nextTarget", MutantAdvice.FullAndIdle.class),
                        "nodes 8" + FULL,
                        1),
                new Mutant(
                        "S17",
                        "no piece of news replaces another, and none is sent",
                        List.of(
                                replace("BroadcastQueue.take", StubMethod.INSTANCE),
                                weave("BroadcastQueue.addEncoded", MutantAdvice.Nameless.class)),
                        "nodes 8" + CUTS,
                        3),
                new Mutant(
                        "S17",
                        "as many broadcasts as the application likes",
                        replace("BroadcastQueue.keepWithin", FixedValue.value(true)),
                        "nodes 3" + LAN + "broadcast 1 17000 0 at 1s",
                        1),
                new Mutant(
                        "S17",
                        "no limit on push/pulls",
                        replace("StreamServer.hasRoomForPushPull", FixedValue.value(true)),
                        "nodes 6, profile hasty, packet 1400, streams 4: trickle 50B/s at 1s for 20s",
                        1),
                new Mutant(
                        "S17",
                        "streams have all the time in the world",
                        replace("StreamServer$Session.giveUp", StubMethod.INSTANCE),
                        "nodes 6, profile hasty, packet 1400: trickle 1B/s at 1s for 20s",
                        1),
                new Mutant(
                        "S17",
                        "what a stream has brought is kept twice",
                        weave("StreamReader.readOn", MutantAdvice.Hoarding.class),
                        "nodes 6, profile hasty, packet 1400: trickle 50B/s at 1s for 20s",
                        1),
                new Mutant(
                        "S18",
                        "senders of unreadable packets are suspected",
                        weave("PacketReceiver.rejected", MutantAdvice.Touchy.class),
                        "nodes 5, profile lan, encrypted, packet 1400: corrupt 10% garbage at 1s for 9s",
                        1),
                new Mutant(
                        "S18",
                        "rubbish throws",
                        replace("PacketReceiver.rejected", ExceptionMethod.throwing(IllegalStateException.class)),
                        "nodes 5, profile lan, encrypted, packet 1400: corrupt 10% garbage at 1s for 9s",
                        1),
                new Mutant(
                        "S19",
                        "a leave is a death",
                        replace("Message$Dead.isLeave", FixedValue.value(false)),
                        "nodes 8" + LAN + "leave 30% at 1s for 9s",
                        3),
                new Mutant(
                        "S20",
                        "a name may move at any time",
                        replace("NameClaims.isFree", FixedValue.value(true)),
                        "nodes 8" + LAN + "crash 30% moved at 2s for 1s",
                        1),
                new Mutant(
                        "S21",
                        "pings are waited for without end",
                        replace("PendingAcks.remove", StubMethod.INSTANCE),
                        "nodes 5" + LAN,
                        1),
                new Mutant(
                        "S21",
                        "each request to a helper leaves a ping that was never sent",
                        weave("IndirectProbe.ask", MutantAdvice.Expectant.class),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S21",
                        "a probe does not end",
                        replace("Probe.timeIsOver", StubMethod.INSTANCE),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S21",
                        "a ping for another never ends",
                        replace("IndirectPings.done", StubMethod.INSTANCE),
                        "nodes 8" + CUTS,
                        1),
                new Mutant(
                        "S30",
                        "every process takes the same nonces",
                        weave("io.gossip.simulator.Chance.stream", MutantAdvice.SameNonces.class),
                        "nodes 5, profile lan, encrypted, packet 1400: ",
                        1),
                new Mutant(
                        "S32",
                        "every timer fires at once",
                        weave("VirtualEventLoop.schedule", MutantAdvice.AtOnce.class),
                        "nodes 3" + LAN,
                        1),
                new Mutant(
                        "S33",
                        "health throws",
                        replace("LocalHealth.adjust", ExceptionMethod.throwing(IllegalStateException.class)),
                        "nodes 5" + CUTS,
                        1),
                new Mutant(
                        "S23",
                        "the clock takes over whatever time it hears of",
                        weave("LamportClock.witness", SerfAdvice.Yielding.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S23",
                        "the clock heeds no other",
                        replace("LamportClock.witness", StubMethod.INSTANCE),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S24",
                        "no event is recognised",
                        weave("LamportWindow.add", SerfAdvice.AnyEvent.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S24",
                        "no event is too old",
                        replace("LamportWindow.isTooOld", FixedValue.value(false)),
                        "nodes 8, profile hasty, packet 1400, serf: duplicate 50% 5s 20s at 1s for 40s;"
                                + " send events 1 100 at 5s for 1s; send events 1 100 at 8s for 1s",
                        3),
                new Mutant(
                        "S24",
                        "a node that joins gets old events",
                        replace("UserEvents.joined", StubMethod.INSTANCE),
                        "nodes 5, profile hasty, packet 1400, serf, drills event: ",
                        1),
                new Mutant(
                        "S24",
                        "events are not recorded in the snapshot",
                        replace("SnapshotFile.eventTime", StubMethod.INSTANCE),
                        "nodes 5, profile hasty, packet 1400, serf, drills event resume: ",
                        3),
                new Mutant(
                        "S25",
                        "no query is recognised",
                        weave("LamportWindow.add", SerfAdvice.AnyQuery.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S28",
                        "the last change of a member is reported even if it is none",
                        weave("MemberEventSums.add", SerfAdvice.Latest.class),
                        "nodes 8, profile hasty, packet 1400, serf: flip 200ms 3s leave 1 at 1s for 40s",
                        1),
                new Mutant(
                        "S28",
                        "changes are never reported",
                        replace("Coalescer.passOn", StubMethod.INSTANCE),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S24",
                        "a restarted seed gets earlier events",
                        replace("UserEvents.joined", StubMethod.INSTANCE),
                        "nodes 5, profile hasty, packet 1400, serf, drills lone-seed: ",
                        1),
                new Mutant(
                        "S29",
                        "an incomplete last line makes a snapshot unreadable",
                        replace("Snapshot.mayBegin", FixedValue.value(false)),
                        "nodes 8, profile hasty, packet 1400, serf, drills resume: restart 100% 1s 1s at 1s for 40s",
                        3),
                new Mutant(
                        "S31",
                        "values that are not finite are accepted",
                        replace("Coordinate.isFinite", FixedValue.value(true)),
                        "nodes 8" + SERF,
                        3),
                new Mutant(
                        "S26",
                        "an old intent counts as a new one",
                        weave("MemberLifecycle.leaveIntent", SerfAdvice.Gullible.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S27",
                        "a node that leaves has failed",
                        weave("MemberLifecycle.left", SerfAdvice.Suspicious.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S27",
                        "nodes that are gone are forgotten too soon",
                        weave("MemberLifecycle.reap", SerfAdvice.Hasty.class),
                        "nodes 8" + SERF,
                        1),
                new Mutant(
                        "S33",
                        "events are told on the loop",
                        weave("Backlog.add", MutantAdvice.OnTheLoop.class),
                        "nodes 5" + TROUBLE,
                        1),
                new Mutant(
                        "S33",
                        "a ping waits for the application",
                        weave("PacketReceiver.answer", MutantAdvice.WaitingForTheApplication.class),
                        "nodes 5" + TROUBLE,
                        1),
                new Mutant(
                        "S33",
                        "a probe waits for the application",
                        weave("FailureDetector.nextTarget", MutantAdvice.NobodyBeforeTheApplication.class),
                        "nodes 5, profile lan, packet 1400, applications 1024: delegate blocks 100% at 1s for 5s",
                        1),
                new Mutant(
                        "S33",
                        "no member is probed",
                        replace("FailureDetector.nextTarget", FixedValue.nullValue()),
                        "nodes 5" + LAN,
                        1),
                new Mutant(
                        "S33",
                        "what the application throws is let through",
                        weave("UserCode.ask", MutantAdvice.Unguarded.class),
                        "nodes 5" + TROUBLE,
                        1),
                new Mutant(
                        "S34",
                        "a refusal is a suspicion like any other",
                        replace("Message$Suspect.refused", FixedValue.value(false)),
                        "nodes 8" + LAN + "crash 30% at 5s for 20s",
                        1),
                new Mutant(
                        "S34",
                        "a refused call is a reason to suspect a member",
                        weave("FailureDetector.probeNow", MutantAdvice.Credulous.class),
                        "nodes 5" + LAN + "calls 1 at 5s for 5s",
                        1),
                new Mutant(
                        "S35",
                        "members that have left offer their instances",
                        weave("Offer.of", SerfAdvice.Haunted.class),
                        "nodes 5, profile lan, packet 1400, catalogs: deploy 2 1s replaced at 1s for 15s",
                        1),
                new Mutant(
                        "S17",
                        "questions wait without a bound",
                        weave("DelegateCalls$OffLoop.ask", MutantAdvice.AsMany.class),
                        "nodes 5" + TROUBLE.replace("1024", "4"),
                        1),
                new Mutant(
                        "S17",
                        "events wait without a bound",
                        weave("Backlog.add", MutantAdvice.Countless.class),
                        "nodes 16, profile hasty, packet 1400, applications 1: delegate blocks 50% at 1s for 20s;"
                                + " flip 2s 1s partition 50% at 1s for 19s",
                        1));
    }
}
