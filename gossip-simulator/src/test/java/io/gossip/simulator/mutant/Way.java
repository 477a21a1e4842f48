package io.gossip.simulator.mutant;

import static io.gossip.simulator.mutant.Mutant.replace;
import static io.gossip.simulator.mutant.Mutant.weave;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import io.gossip.simulator.mutant.Mutant.Change;
import java.util.List;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.implementation.MethodCall;
import net.bytebuddy.implementation.StubMethod;

/** A way to spread news or to notice a failure, with the changes to the engine that switch it off. */
@SuppressWarnings("ImmutableEnumChecker") // the changes are not modified
enum Way {
    GOSSIP_ROUNDS(stub("Gossiper.schedule")),
    EAGER_GOSSIP(skip("Gossiper.newsQueued", "eager"), skip("Gossiper.round", "eager")),
    NEWS_ON_PINGS(skip("PacketSender.send", "fill")),
    REGULAR_PUSH_PULL(skip("AntiEntropy.exchangeRegularly", "exchangeWithRandomMember")),
    EARLY_PUSH_PULL(stub("AntiEntropy.hurryIfManyJoined")),
    DIRECT_ANNOUNCEMENT(stub("DirectAnnouncer.announce")),
    DIRECT_LEAVE(skip("DirectAnnouncer.leave", "getsConfirmations")),
    DIRECT_SUSPICION(stub("DirectSender.accused")),
    DIRECT_REFUTATION(stub("DirectSender.refuted")),
    CORRECTION_OF_ACCUSER(skip("RefutationRepeater.accused", "tell")),
    CORRECTION_OF_RETURNER(stub("RefutationRepeater.announced")),
    DIRECT_EVENTS(stub("DirectRecipients.isDirect")),
    CATCH_UP(stub("CatchUp.add")),
    DIRECT_QUERIES(stub("OutgoingQueries.sendDirectly")),
    RELAY_TREE(replace("RelayTree.parent", MethodCall.invoke(named("member")).withArgument(0))),
    DELTAS(emptyList("PageDeltas.encode", 3)),
    LEAVE_CHECK(stub("LeaveCheck.ask")),

    REGULAR_PROBE(stub("FailureDetector.probeNext")),
    HELPERS(emptyList("HelperSelection.choose", 3)),
    TCP_PING(skip("Probe.timeIsOver", "answeredOverTcp")),
    SHARED_SCHEDULE(skip("FailureDetector.nextTurn", "sharesSchedule")),
    REFUSAL(skip("Probe.tcpPingEnded", "has")),
    SEARCH_FOR_HELPERS(weave("IndirectProbe.search", NoFurtherRound.class)),
    IDLE_CONNECTION(stub("Watches.keep")),
    PROBE_AFTER_CALL(stub("FailureDetector.probeNow")),
    MASS_FAILURE(stub("MassFailure.suspected")),
    DEATH_CONFIRMATION(stub("DeathConfirmation.ask")),
    STATE_RECONCILIATION(stub("StateReconciler.concerns")),
    ABSENCE(stub("AbsenceDetector.start")),
    QUESTION_TO_OWNER(stub("NameClaims.askOwner"));

    private final List<Change> changes;

    Way(Change... changes) {
        this.changes = List.of(changes);
    }

    /** Loads the engine without this way. Fails if a method or field that is named here does not exist. */
    MutantLoader switchedOff() {
        return new Mutant(name(), "switched off", changes, "", 0).load();
    }

    /** The method does nothing, and returns false. */
    private static Change stub(String method) {
        return replace(method, StubMethod.INSTANCE);
    }

    /** Within the method, calls of another method do nothing and return false, or a field reads as false. */
    private static Change skip(String method, String member) {
        Change at = stub(method);
        return new Change(
                at.className(),
                at.methods(),
                (original, methods) -> original.visit(MemberSubstitution.relaxed()
                        .element(named(member))
                        .stub()
                        .failIfNoMatch(true)
                        .on(methods)));
    }

    private static Change emptyList(String method, int parameters) {
        MethodDescription empty = TypeDescription.ForLoadedType.of(List.class)
                .getDeclaredMethods()
                .filter(named("of").and(takesArguments(0)))
                .getOnly();
        Change all = replace(method, MethodCall.invoke(empty));
        return new Change(all.className(), all.methods().and(takesArguments(parameters)), all.how());
    }

    static final class NoFurtherRound {
        private NoFurtherRound() {}

        @Advice.OnMethodEnter
        @SuppressWarnings("UnusedVariable") // Byte Buddy writes the value to the parameter of the method
        static void enter(@Advice.Argument(value = 1, readOnly = false) int roundsLeft) {
            roundsLeft = 0;
        }
    }
}
