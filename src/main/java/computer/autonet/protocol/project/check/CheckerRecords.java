package computer.autonet.protocol.project.check;

import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.List;

/** Suspends checkers that give no result, and withholds pay from those that do so repeatedly (CHECK-14). */
public record CheckerRecords(ProjectTransition progress) {
    void missed(MemberKey checker) {
        save(of(checker).missed());
    }

    /** AHEAD-08: a slow solver keeps missing lineups, so its first check would often be in the last round, where the owner waits for it. */
    public void suspendLateSolvers() {
        if (RoundPolicies.drawsLineups(progress.state().terms())) {
            progress.state().scalingOrInitial().late().stream()
                    .filter(member -> member.role() == Role.SOLVER)
                    .forEach(solver -> save(of(solver).trainedLate()));
        }
    }

    /** An approval shows that the replaced checkers could have replayed the update too. */
    void approved(UpdateCheck check) {
        check.replaced().stream()
                .distinct()
                .map(this::of)
                .filter(record -> record.misses() > 1)
                .forEach(record -> save(record.plusForfeits(1)));
    }

    public void delivered(MemberKey member) {
        if (of(member).suspended()) {
            save(of(member).reinstated());
        }
    }

    /** Returns the earnings, each of one price, that are not forfeited. */
    public List<Earning> withholdForfeits(List<Earning> earnings) {
        List<Earning> paid = new ArrayList<>();
        for (Earning earning : earnings) {
            CheckerRecord record = of(earning.member());
            if (record.forfeits() > 0) {
                save(record.plusForfeits(-1));
            } else {
                paid.add(earning);
            }
        }
        return paid;
    }

    private CheckerRecord of(MemberKey member) {
        return progress.state().scalingOrInitial().recordOf(member);
    }

    private void save(CheckerRecord record) {
        progress.record(new ProjectEvent.CheckerRated(record));
    }
}
