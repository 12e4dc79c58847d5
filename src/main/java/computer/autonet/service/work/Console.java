package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.terminal.BountyText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Describes the events of a node or worker, and passes them to the command that prints them.
 *
 * @param events any thread may call it
 * @param showsPay whether each payment is an event; a node has too many participants for that
 */
public record Console(Consumer<ConsoleEvent> events, boolean showsPay) implements ProjectWork.Listener {
    public Console(Consumer<ConsoleEvent> events) {
        this(events, false);
    }

    @Override
    public void joined(ProcessId project, String name) {
        say(
                "works for",
                project + " '" + name + "'",
                event -> event.with("project", project).with("name", name));
    }

    @Override
    public void ended(ProcessId project, RoundSummary round) {
        String outcome = round.voided().isPresent()
                ? round.voided().get().outcome() + "; the round is repeated"
                : round.accepted().size() + " accepted, " + round.rejected().size() + " rejected, model "
                        + round.model().orElseThrow();
        RoundRemarks remarks = RoundRemarks.in(round);
        say(
                "round " + round.round(),
                project.hash().brief() + " " + outcome + remarks.text(Identity::brief),
                "round",
                event -> event.with("project", project)
                        .with("round", round.round())
                        .with("accepted", round.accepted().size())
                        .with("rejected", round.rejected().size())
                        .with("silent", round.silent().size())
                        .with("who was not averaged", remarks.unaveraged())
                        .with("who was rejected", remarks.rejected())
                        .with("who was silent", remarks.silent())
                        .with("who forged", remarks.forged())
                        .with("void", round.voided())
                        .with("model", round.model()));
        round.report()
                .ifPresent(report -> say(
                        "metric",
                        project.hash().brief() + " after round " + round.round() + ": "
                                + (report.keepsBase()
                                        ? "the model is unchanged"
                                        : report.metric() + " " + Metric.format(report.metric(), report.value())),
                        event -> event.with("project", project)
                                .with("round", round.round())
                                .with("metric", report.metric())
                                .with("value", report.value())));
    }

    @Override
    public void stopped(ProcessId project, String why) {
        if (why.isEmpty()) {
            say("complete", project.hash().brief(), event -> event.with("project", project));
        } else {
            say(
                    "paused",
                    project.hash().brief() + " " + why
                            + "; once that is fixed, the owner continues it with project resume, or ends it with "
                            + "project close",
                    event -> event.with("project", project).with("why", why));
        }
    }

    @Override
    public void resumed(ProcessId project) {
        say("continues", project.hash().brief(), event -> event.with("project", project));
    }

    @Override
    public void failed(ProcessId project, Throwable cause) {
        String why = String.valueOf(cause.getMessage());
        say(
                "cannot",
                "work for " + project.hash().brief() + ": " + why,
                event -> event.with("project", project).with("why", why));
    }

    @Override
    public void waiting(ProcessId project, String why) {
        say(
                "waits for",
                project + ": " + why,
                event -> event.with("project", project).with("why", why));
    }

    @Override
    public void discloses(ProcessId project, String identity, String what) {
        say(
                "data",
                identity + " in " + project.hash().brief() + ": " + what,
                event -> event.with("project", project).with("who", identity).with("what", what));
    }

    @Override
    public void awarded(ProcessId project, BountyRound round, HolderPay pay) {
        say(
                "bounty",
                "round " + round.round() + " " + BountyText.award(round) + "; "
                        + pay.holder().brief() + " earns " + BountyText.pay(round, pay),
                event -> event.with("project", project)
                        .with("round", round.round())
                        .with("who", pay.holder())
                        .with("loss removed", (double) round.removedMicros() / Law.WHOLE)
                        .with("awarded", round.awarded())
                        .with("amount", pay.amount())
                        .with("outcome", pay.outcome())
                        .with("floor", (double) round.floorMicros() / Law.WHOLE)
                        .with("why", BountyText.reason(round, pay)));
    }

    @Override
    public void withdrawn(ProcessId project, List<Integer> rounds) {
        say(
                "withdrawn",
                project.hash().brief() + ": the models of rounds " + rounds
                        + " failed verification or built on one that did",
                event -> event.with("project", project).with("rounds", rounds));
    }

    @Override
    public void moved(ProcessId holder, MemberKey member, ProjectWork.Flow flow, Amount amount) {
        if (flow == ProjectWork.Flow.EARNED && showsPay) {
            say(
                    "earned",
                    amount.brief() + " ATN as " + member.role().label() + " in "
                            + holder.hash().brief(),
                    event -> event.with("project", holder)
                            .with("role", member.role().label())
                            .with("who", member.identity())
                            .with("amount", amount));
        } else if (flow == ProjectWork.Flow.CHARGED) {
            String who = member.role().label() + " " + member.identity().brief();
            say(
                    "charged",
                    who + " " + amount.brief() + " ATN of its stake for "
                            + holder.kind().label() + " " + holder.hash().brief()
                            + "; see docs/spec/stake.md for the reasons",
                    event -> event.with(holder.kind().label(), holder)
                            .with("role", member.role().label())
                            .with("who", member.identity())
                            .with("amount", amount));
        }
    }

    /** @param fields adds the values for programs to an event whose name is {@code word} */
    public void say(String word, String text, UnaryOperator<ConsoleEvent> fields) {
        say(word, text, word, fields);
    }

    private void say(String word, String text, String name, UnaryOperator<ConsoleEvent> fields) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        events.accept(fields.apply(new ConsoleEvent(now, name, word, text, Map.of())));
    }
}
