package computer.autonet.protocol.project.check;

import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import java.util.List;

/**
 * Limits a round's panels to coordinators that a party cannot add once it is in a dispute (CHECK-13).
 *
 * @param joinedBySlot the log slot of the last join before the round's attempt opened
 * @param absent coordinators that were unavailable when one of the round's panels was drawn
 */
public record PanelRoster(long joinedBySlot, List<MemberKey> absent) {
    public PanelRoster {
        absent = List.copyOf(absent);
    }

    public static PanelRoster ofAttempt(ProjectState.Founded state) {
        return new PanelRoster(
                state.frozen().values().stream().mapToLong(Member::since).max().orElseThrow(), List.of());
    }

    boolean admits(MemberKey key, Member member, boolean appeal) {
        return key.role() == Role.COORDINATOR && member.since() <= joinedBySlot && !(appeal && absent.contains(key));
    }

    PanelRoster withAbsent(List<MemberKey> members) {
        return new PanelRoster(joinedBySlot, MemberKey.together(absent, members));
    }
}
