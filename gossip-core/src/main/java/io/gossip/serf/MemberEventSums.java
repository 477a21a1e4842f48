package io.gossip.serf;

import io.gossip.internal.Internal;
import io.gossip.runtime.Backlog;
import org.jspecify.annotations.Nullable;

/**
 * Merges several events of one member into one, for listeners that are too slow. If the member joined and went away again, there is no
 * event. If it went away and returned, the event is {@code UPDATE}. If it went away and was then removed, the event is {@code LEAVE} or
 * {@code FAILED}.
 */
@Internal
public final class MemberEventSums implements Backlog.Sums<MemberEvent, MemberEvent.Type> {

    /** Creates the merge rules, which have no state. */
    public MemberEventSums() {}

    @Override
    public String subject(MemberEvent event) {
        return event.member().name();
    }

    @Override
    public MemberEvent.@Nullable Type after(MemberEvent event) {
        return switch (event.type()) {
            case JOIN, UPDATE -> MemberEvent.Type.JOIN;
            case LEAVE -> MemberEvent.Type.LEAVE;
            case FAILED -> MemberEvent.Type.FAILED;
            case REAP -> null;
        };
    }

    @Override
    public @Nullable MemberEvent add(MemberEvent.@Nullable Type known, @Nullable MemberEvent sum, MemberEvent next) {
        return switch (next.type()) {
            case JOIN, UPDATE -> {
                MemberEvent.Type type =
                        known == MemberEvent.Type.JOIN ? MemberEvent.Type.UPDATE : MemberEvent.Type.JOIN;
                boolean isToldAlone = known == MemberEvent.Type.JOIN && sum == null;
                yield isToldAlone ? next : new MemberEvent(type, next.member());
            }
            // A failed member can still leave: an operator may declare it gone.
            case LEAVE, FAILED -> known == null || known == next.type() ? null : next;
            case REAP -> {
                boolean hasGoneUntold = known == MemberEvent.Type.JOIN && sum != null;
                yield known == null ? null : hasGoneUntold ? sum : next;
            }
        };
    }
}
