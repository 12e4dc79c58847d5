package computer.autonet.service.work;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.HolderPay;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/** Counts rounds and projects for metrics, and forwards events to another listener. */
public record CountingListener(Metrics metrics, ProjectWork.Listener next) implements ProjectWork.Listener {
    @Override
    public void joined(ProcessId project, String name) {
        metrics.count("autonet.projects", "outcome", "joined");
        next.joined(project, name);
    }

    @Override
    public void ended(ProcessId project, RoundSummary round) {
        metrics.count("autonet.rounds", "outcome", round.voided().isPresent() ? "void" : "published");
        next.ended(project, round);
    }

    @Override
    public void stopped(ProcessId project, String why) {
        metrics.count("autonet.projects", "outcome", why.isEmpty() ? "complete" : "paused");
        next.stopped(project, why);
    }

    @Override
    public void resumed(ProcessId project) {
        next.resumed(project);
    }

    @Override
    public void withdrawn(ProcessId project, List<Integer> rounds) {
        next.withdrawn(project, rounds);
    }

    @Override
    public void failed(ProcessId project, Throwable cause) {
        metrics.count("autonet.projects", "outcome", "failed");
        next.failed(project, cause);
    }

    @Override
    public void moved(ProcessId holder, MemberKey member, ProjectWork.Flow flow, Amount amount) {
        metrics.add("autonet.atn", "flow", label(flow), new BigDecimal(amount.toString()).doubleValue());
        next.moved(holder, member, flow, amount);
    }

    public static String label(ProjectWork.Flow flow) {
        return flow.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void waiting(ProcessId project, String why) {
        next.waiting(project, why);
    }

    @Override
    public void discloses(ProcessId project, String identity, String what) {
        next.discloses(project, identity, what);
    }

    @Override
    public void awarded(ProcessId project, BountyRound round, HolderPay pay) {
        next.awarded(project, round, pay);
    }
}
