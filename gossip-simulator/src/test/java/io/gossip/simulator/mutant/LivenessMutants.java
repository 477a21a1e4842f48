package io.gossip.simulator.mutant;

import static io.gossip.simulator.mutant.Mutant.replace;
import static io.gossip.simulator.mutant.Mutant.weave;

import io.gossip.memberlist.LivenessAdvice;
import io.gossip.memberlist.MutantAdvice;
import io.gossip.serf.internal.member.SerfAdvice;
import java.util.List;
import net.bytebuddy.implementation.FixedValue;
import net.bytebuddy.implementation.StubMethod;

/** Mutants that break liveness rules. */
final class LivenessMutants {

    private static final String HASTY = ", profile hasty, packet 1400";

    /** Slow applications get combined events of members that join... */
    private static final String COMING =
            ", profile hasty, packet 1400, applications 2: delegate slow 50% 300ms at 1s for 60s; "
                    + "flip 3s 4s crash 30% at 2s for 55s; meta 50% 9 at 10s for 1s";

    /** ...and of members that are suspected and refute. */
    private static final String DISPUTED =
            ", profile hasty, packet 1400, applications 2: delegate slow 50% 1s at 1s for 60s; "
                    + "flip 6s 6s partition 50% at 2s for 55s; delay uniform 0s 2s at 2s for 55s";

    private LivenessMutants() {}

    static List<Mutant> all() {
        return List.of(
                new Mutant(
                        "L1",
                        "a probe that fails says nothing",
                        weave("Membership.suspect", LivenessAdvice.Trusting.class),
                        "nodes 5" + HASTY + ", drills crash: ",
                        1),
                new Mutant(
                        "L2",
                        "a refutation is not sent",
                        List.of(
                                weave("Membership.broadcast", LivenessAdvice.Mute.class),
                                replace("RefutationRepeater.accused", StubMethod.INSTANCE)),
                        "nodes 5" + HASTY + ", drills accuse: ",
                        1),
                new Mutant(
                        "L3",
                        "a probe that fails says nothing",
                        weave("Membership.suspect", LivenessAdvice.Trusting.class),
                        "nodes 5" + HASTY + ": kill 1",
                        1),
                new Mutant(
                        "L3",
                        "a member that defended itself unheard has joined once more",
                        weave("MemberChange$Sums.add", LivenessAdvice.Newcomer.class),
                        "nodes 16" + DISPUTED,
                        1),
                new Mutant(
                        "L3",
                        "what happened to a member last is told without its join",
                        weave("MemberChange$Sums.add", LivenessAdvice.Latest.class),
                        "nodes 16" + COMING,
                        3),
                new Mutant(
                        "L3",
                        "a member that is said to leave is not asked",
                        replace("LeaveCheck.check", StubMethod.INSTANCE),
                        "nodes 8, profile hasty, packet 1400, serf: loss 70% at 1s for 120s",
                        8),
                new Mutant(
                        "L4",
                        "there is room for eight nodes",
                        weave("MessageValidator.mayEnter", LivenessAdvice.Full.class),
                        "nodes 8" + HASTY + ", drills join: ",
                        1),
                new Mutant(
                        "L4",
                        "no node looks for the others",
                        replace("Rejoiner.start", StubMethod.INSTANCE),
                        "nodes 3" + HASTY + ": ",
                        1),
                new Mutant(
                        "L5",
                        "a leave is not announced",
                        weave("Membership.broadcast", LivenessAdvice.Silent.class),
                        "nodes 5" + HASTY + ", drills leave: ",
                        1),
                new Mutant(
                        "L5",
                        "a leave never ends",
                        List.of(
                                weave("MemberlistNode.leave", LivenessAdvice.Patient.class),
                                weave("OwnState.leave", LivenessAdvice.Deaf.class)),
                        "nodes 5" + HASTY + ", drills last-leaves: ",
                        1),
                new Mutant(
                        "L6",
                        "new meta is no news",
                        weave("MemberEntry.isNews", LivenessAdvice.SameMeta.class),
                        "nodes 5" + HASTY + ", drills meta: ",
                        1),
                new Mutant(
                        "L6",
                        "new meta is not announced",
                        replace("MemberlistNode.updateMeta", StubMethod.INSTANCE),
                        "nodes 5" + HASTY + ", drills meta: ",
                        1),
                new Mutant(
                        "L6",
                        "news is only passed on by push/pull",
                        weave("Membership.broadcast", LivenessAdvice.Secretive.class),
                        "nodes 30" + HASTY + ", drills meta: ",
                        1),
                new Mutant(
                        "L7",
                        "only single nodes look for others",
                        weave("Rejoiner.tryOnce", LivenessAdvice.Content.class),
                        "nodes 6" + HASTY + ", drills partition: ",
                        6),
                new Mutant(
                        "L8",
                        "nodes ignore what is said of them",
                        replace("OwnState.contradictsSelf", FixedValue.value(false)),
                        "nodes 5" + HASTY + ", drills restart: meta 100% 9 at 1s for 1s",
                        3),
                new Mutant(
                        "L9",
                        "a suspicion is not passed on",
                        weave("Membership.broadcast", LivenessAdvice.Discreet.class),
                        "nodes 24" + HASTY + ", drills accuse: ",
                        5),
                new Mutant(
                        "L10",
                        "user events are not passed on",
                        replace("SerfDelegate.passOn", StubMethod.INSTANCE),
                        "nodes 30, profile hasty, packet 1400, serf, drills event: ",
                        3),
                new Mutant(
                        "L11",
                        "a query has no result",
                        replace("PendingQueries$Pending.end", StubMethod.INSTANCE),
                        "nodes 5, profile hasty, packet 1400, serf: send queries 1 5 at 1s for 15s",
                        1),
                new Mutant(
                        "L11",
                        "a query that has ended stays open",
                        weave("PendingQueries.add", SerfAdvice.Twice.class),
                        "nodes 5, profile hasty, packet 1400, serf: send queries 1 5 at 1s for 15s",
                        1),
                new Mutant(
                        "L12",
                        "every probe is news",
                        weave("FailureDetector.probeNext", LivenessAdvice.Talkative.class),
                        "nodes 5" + HASTY + ": ",
                        1),
                new Mutant(
                        "L12",
                        "one of many has news at times",
                        weave("FailureDetector.probeNext", LivenessAdvice.SeldomTalkative.class),
                        "nodes 24" + HASTY + ": ",
                        1),
                new Mutant(
                        "L13",
                        "the failure detector does not stop",
                        replace("FailureDetector.stop", StubMethod.INSTANCE),
                        "nodes 5" + HASTY + ", drills leave: ",
                        1),
                new Mutant(
                        "L14",
                        "the seeds are tried once",
                        replace("Rejoiner.scheduleNext", StubMethod.INSTANCE),
                        "nodes 6" + HASTY + ", drills mass-restart: ",
                        6),
                new Mutant(
                        "L15",
                        "only the primary key opens",
                        weave("Keyring.secretKeys", MutantAdvice.PrimaryOnly.class),
                        "nodes 5" + HASTY + ", encrypted, drills keys: ",
                        1),
                new Mutant(
                        "L15",
                        "what is plain is refused while migrating",
                        replace("FramingConfig.verifyIncoming", FixedValue.value(true)),
                        "nodes 5" + HASTY + ", drills encryption: ",
                        1),
                new Mutant(
                        "L15",
                        "any label will do",
                        weave("LabelLayer.accept", LivenessAdvice.AnyLabel.class),
                        "nodes 5" + HASTY + ", label old, drills labels: ",
                        1),
                new Mutant(
                        "L15",
                        "a node that left for another label stays a member",
                        List.of(
                                weave("Membership.dead", LivenessAdvice.Faithful.class),
                                replace("Membership.suspect", StubMethod.INSTANCE)),
                        "nodes 5" + HASTY + ", label old, drills labels: ",
                        1),
                new Mutant(
                        "L15",
                        "of another version only one is taken in, until most have it",
                        weave("MessageValidator.versionsMakeSense", LivenessAdvice.OneOfAKind.class),
                        "nodes 6" + HASTY + ", drills upgrade: ",
                        1),
                new Mutant(
                        "L16",
                        "a pause counts as silence of the others",
                        replace("MemberlistNode.stalled", StubMethod.INSTANCE),
                        "nodes 5" + HASTY + ", drills freeze: ",
                        6),
                new Mutant(
                        "L17",
                        "probes of unknown members are only answered",
                        replace("Rejoiner.pingedByStranger", StubMethod.INSTANCE),
                        "nodes 5, profile lan, packet 1400, drills lone-seed: ",
                        3),
                new Mutant(
                        "L18",
                        "events do not wait for the first join",
                        replace("SerfNode.eventsMustWait", FixedValue.value(false)),
                        "nodes 5" + HASTY + ", serf, drills event first-event: ",
                        1),
                new Mutant(
                        "L19",
                        "a probe that fails says nothing",
                        weave("Membership.suspect", LivenessAdvice.Trusting.class),
                        "nodes 5, profile lan, packet 1400, catalogs: kill 1 at 10s",
                        1),
                new Mutant(
                        "L19",
                        "the list of an agent's instances is not replaced",
                        weave("ProxiedInstances.in", SerfAdvice.Outdated.class),
                        "nodes 5, profile lan, packet 1400, catalogs: instances 1 10 2s at 1s for 40s",
                        1),
                new Mutant(
                        "L20",
                        "a probe that fails says nothing",
                        weave("Membership.suspect", LivenessAdvice.Trusting.class),
                        "nodes 5, profile lan, packet 1400, catalogs: loss 5% for 60s; kill 1 silent at 10s for 0s",
                        1));
    }
}
