package io.gossip.serf.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster of this node and four others, unless a test adds more. */
class CutOffCheckTest {

    private LifecycleRig rig = new LifecycleRig();

    @BeforeEach
    void join() {
        List.of("a", "b", "c", "d").forEach(rig::join);
        rig.time.advance(Duration.ofSeconds(10));
    }

    private List<String> suspected() {
        return rig.members.rows().stream()
                .filter(row -> row.suspected)
                .map(row -> row.name)
                .toList();
    }

    @Test
    void memberThatFailsAloneHasFailed() {
        List.of("c", "d").forEach(rig::answered);
        List.of("a", "b").forEach(rig::gone);
        assertThat(suspected()).isEmpty();
    }

    @Test
    void ifMostFailTogetherItIsDoubted() {
        List.of("a", "b", "c").forEach(rig::gone);
        assertThat(suspected()).containsExactly("a", "b", "c");
        assertThat(rig.status("a")).isEqualTo(MemberStatus.FAILED);
        rig.gone("d");
        assertThat(suspected()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void killedProcessesAreNotMistakenForALostNetwork() {
        for (String name : List.of("a", "b", "c")) {
            rig.refused(name);
            rig.suspected(name);
            rig.gone(name);
        }
        assertThat(suspected()).isEmpty();
    }

    @Test
    void refusalsCountOnlyUntilTheMemberChangesItsTags() {
        for (String name : List.of("a", "b", "c")) {
            rig.refused(name);
            rig.updated(name);
            rig.gone(name);
        }
        assertThat(suspected()).containsExactly("a", "b", "c");
    }

    @Test
    void refusalsCountOnlyUntilTheMemberAnnouncesItselfAgain() {
        for (String name : List.of("a", "b", "c")) {
            rig.refused(name);
            rig.reannounced(name);
            rig.gone(name);
        }
        assertThat(suspected()).containsExactly("a", "b", "c");
    }

    @Test
    void memberThatFailedLongBeforeHasNotFailedTogetherWithTheRest() {
        rig.gone("a");
        rig.time.advance(Duration.ofMinutes(2));
        List.of("b", "c", "d").forEach(rig::gone);
        assertThat(suspected()).containsExactly("b", "c", "d");
    }

    @Test
    void theFirstMembersToFailAreKeptIfTheOthersAreSilentToo() {
        List.of("a", "b", "c", "d").forEach(rig::suspected);
        rig.gone("a");
        assertThat(rig.members.get("a").suspected).isTrue();
    }

    @Test
    void aMemberHasFailedIfTheOthersWereOnlySilentForAMoment() {
        List.of("a", "b", "c", "d").forEach(rig::suspected);
        rig.gone("a");
        List.of("b", "c", "d").forEach(rig::reannounced);
        rig.cutOffCheck.check();
        assertThat(suspected()).containsExactly("a");
        rig.time.advance(Duration.ofSeconds(10));
        rig.cutOffCheck.check();
        assertThat(suspected()).isEmpty();
    }

    @Test
    void aMemberThatFailedWhileTheOthersAnsweredHasNotFailedTogetherWithThem() {
        rig.gone("a");
        rig.answered("b");
        rig.time.advance(Duration.ofSeconds(10));
        List.of("b", "c", "d").forEach(rig::gone);
        assertThat(suspected()).containsExactly("b", "c", "d");
    }

    @Test
    void aMemberThatFailedRightAfterTheOthersAnsweredHadFallenSilentBeforeThem() {
        rig.answered("b");
        rig.time.advance(Duration.ofSeconds(2));
        rig.gone("a");
        rig.time.advance(Duration.ofSeconds(10));
        List.of("b", "c", "d").forEach(rig::gone);
        assertThat(suspected()).containsExactly("b", "c", "d");
    }

    @Test
    void halfOfTheClusterIsNotMost() {
        rig.leaveIntent("d", 9);
        rig.gone("d");
        rig.answered("c");
        List.of("a", "b").forEach(rig::gone);
        assertThat(suspected()).isEmpty();
    }

    @Test
    void leavingMemberIsNotMissed() {
        for (String name : List.of("a", "b", "c")) {
            rig.leaveIntent(name, 9);
            rig.gone(name);
        }
        assertThat(suspected()).isEmpty();
    }

    @Test
    void memberThatDoesNotReturnWithTheOthersHasFailed() {
        List.of("a", "b", "c").forEach(rig::gone);
        rig.time.advance(Duration.ofHours(1));
        rig.cutOffCheck.check();
        assertThat(suspected()).containsExactly("a", "b", "c");
        rig.join("a");
        rig.answered("d");
        rig.cutOffCheck.check();
        assertThat(suspected()).containsExactly("b", "c");
        rig.time.advance(Duration.ofSeconds(8));
        answerInTurn("a", "d");
        rig.cutOffCheck.check();
        assertThat(suspected()).isEmpty();
    }

    @Test
    void nodesThatStartOrRestartOnThisSideDoNotEndTheCut() {
        List<String> lost = growTo(20).subList(0, 14);
        lost.forEach(rig::suspected);
        lost.subList(0, 7).forEach(rig::gone);
        rig.join("newcomer");
        lost.subList(7, 14).forEach(rig::gone);
        checkLater();
        rig.gone("a");
        rig.join("a"); // a neighbour
        rig.join(lost.get(0)); // a neighbour that crashed when the cut began
        rig.move(lost.get(1));
        rig.join(lost.get(1)); // rescheduled to this side
        answerInTurn("a", "b", "c", "d");
        checkLater();
        checkLater();
        assertThat(suspected()).containsExactlyInAnyOrderElementsOf(lost.subList(2, 14));
    }

    @Test
    void aProcessThatCrashesAgainAndAgainUnderNewNamesIsNoMajority() {
        rig.time.advance(Duration.ofMinutes(5));
        List<String> crashed = growTo(20);
        crashed.forEach(rig::suspected);
        rig.join("the last one");
        crashed.forEach(rig::gone);
        assertThat(suspected()).isEmpty();
    }

    @ParameterizedTest(name = "every {0} minutes")
    @CsvSource({"0", "2", "60"})
    void jobsThatFollowOtherJobsAreNoMajority(int minutes) {
        rig.time.advance(Duration.ofMinutes(5));
        for (int batch = 0; batch < 4; batch++) {
            List<String> jobs = growTo(15 + 10 * batch);
            jobs.forEach(rig::suspected);
            jobs.forEach(rig::gone);
            checkLater();
            assertThat(suspected()).as("after batch %d", batch).hasSize(batch == 0 ? 10 : 0);
            rig.time.advance(Duration.ofMinutes(minutes));
        }
    }

    @Test
    void jobsDoNotHideACutRightAfterTheDeploymentOfAService() {
        rig.time.advance(Duration.ofMinutes(5));
        growTo(25).forEach(rig::gone);
        List<String> deployed = growTo(35);
        deployed.forEach(rig::updated); // they get other tags than the jobs
        cutOff(deployed);
    }

    @Test
    void oneCrashDoesNotHideACutRightAfterADeploymentWithTheSameTags() {
        rig.time.advance(Duration.ofMinutes(5));
        List<String> deployed = growTo(20);
        growTo(21).forEach(rig::gone);
        rig.join("its replacement");
        rig.time.advance(Duration.ofSeconds(10));
        cutOff(deployed);
    }

    private void cutOff(List<String> lost) {
        lost.forEach(rig::suspected);
        lost.forEach(rig::gone);
        checkLater();
        checkLater();
        assertThat(suspected()).containsAll(lost);
    }

    @Test
    void aCutRightAfterADeploymentOrAnotherCutIsNoticed() {
        rig.time.advance(Duration.ofMinutes(5));
        List<String> deployed = growTo(20);
        for (int cut = 0; cut < 2; cut++) {
            deployed.forEach(rig::suspected);
            deployed.forEach(rig::gone);
            checkLater();
            assertThat(suspected()).hasSize(15);
            deployed.forEach(rig::join);
            rig.time.advance(Duration.ofSeconds(20));
        }
    }

    @Test
    void aNewMemberIsKeptWithTheMajorityThatFailsWithIt() {
        rig.time.advance(Duration.ofMinutes(5));
        rig.join("new");
        rig.time.advance(Duration.ofSeconds(10));
        List.of("new", "a", "b", "c", "d").forEach(rig::gone);
        assertThat(suspected()).hasSize(5);
    }

    @Test
    void theCutEndsTenSecondsAfterTwoMembersHaveReturnedEvenIfMostDoNot() {
        List<String> lost = growTo(20);
        lost.forEach(rig::suspected);
        lost.forEach(rig::gone);
        checkLater();
        lost.subList(0, 2).forEach(rig::join);
        rig.time.advance(Duration.ofSeconds(9));
        assertThat(suspected()).hasSize(13);
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(suspected()).isEmpty();
    }

    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource({"7, 21", "10, 100", "45, 100", "50, 100", "450, 1000"})
    void aMinorityHasFailedIfTheOthersHaveAnsweredSinceItFellSilent(int few, int size) {
        List<String> lost = growTo(size).subList(0, few);
        lost.forEach(rig::suspected);
        answerInTurn("a", "b", "c", "d");
        lost.forEach(rig::gone);
        assertThat(suspected()).isEmpty();
    }

    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource({"7, 21", "10, 100", "45, 100", "450, 1000"})
    void aMinorityIsKeptUntilTheOthersAnswer(int few, int size) {
        List<String> lost = growTo(size).subList(0, few);
        lost.forEach(rig::suspected);
        lost.forEach(rig::gone);
        checkLater();
        assertThat(suspected()).hasSize(few);
        answerInTurn("a", "b", "c", "d");
        checkLater();
        assertThat(suspected()).isEmpty();
    }

    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource({"11, 21", "51, 100", "700, 1000"})
    void aMajorityIsKeptAlthoughTheOthersAnswer(int most, int size) {
        List<String> lost = growTo(size).subList(0, most);
        lost.forEach(rig::suspected);
        answerInTurn("a", "b", "c", "d");
        lost.forEach(rig::gone);
        checkLater();
        assertThat(suspected()).hasSize(most);
    }

    @Test
    void answersDoNotSpeakForTheOthersWhileMoreMembersFallSilent() {
        List<String> others = growTo(100);
        others.subList(0, 10).forEach(rig::suspected);
        answerInTurn("a", "b", "c", "d");
        rig.suspected(others.get(10));
        others.subList(0, 10).forEach(rig::gone);
        assertThat(suspected()).hasSize(11);

        answerInTurn("a", "b", "c", "d");
        rig.gone(others.get(11)); // this node has missed the suspicion
        checkLater();
        assertThat(suspected()).hasSize(12);
    }

    @Test
    void threeMembersThatKeepAnsweringDoNotSpeakForTheOthers() {
        List<String> lost = growTo(100).subList(0, 10);
        lost.forEach(rig::suspected);
        answerInTurn("a", "b", "c", "a", "b", "c");
        lost.forEach(rig::gone);
        checkLater();
        assertThat(suspected()).hasSize(10);
    }

    /** Returns the members that it adds. */
    private List<String> growTo(int size) {
        List<String> added =
                IntStream.range(rig.members.size(), size).mapToObj(i -> "n" + i).toList();
        added.forEach(rig::join);
        rig.time.advance(Duration.ofSeconds(10));
        return added;
    }

    private void answerInTurn(String... names) {
        for (String name : names) {
            rig.time.advance(Duration.ofSeconds(1));
            rig.answered(name);
        }
    }

    private void checkLater() {
        rig.time.advance(rig.config.reapInterval());
        rig.cutOffCheck.check();
    }

    @Test
    void canBeSwitchedOff() {
        rig = new LifecycleRig(SerfConfig.builder(MemberlistConfig.lan("me").build())
                .keepWhenCutOff(false)
                .build());
        join();
        List.of("a", "b", "c", "d").forEach(rig::gone);
        assertThat(suspected()).isEmpty();
    }
}
