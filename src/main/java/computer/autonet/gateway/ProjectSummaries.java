package computer.autonet.gateway;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TerminalText;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.v1.BountySummary;
import computer.autonet.v1.GetProjectStatusResponse;
import computer.autonet.v1.ProjectPhase;
import computer.autonet.v1.ProjectSummary;
import java.math.BigInteger;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;

/** Reads a project and its escrow, and condenses them to a summary (HTTP-14). */
record ProjectSummaries(Queries queries, ProcessReads log, Materializer materializer) {
    /** No key has this address, so no owner names it as a member. */
    private static final Identity STRANGER = new Identity(Hash.digest("autonet/stranger"));

    record Summarised(ProjectState.Founded state, ProjectSummary summary) {}

    ProcessId escrowOf(ProcessId project) {
        return queries.owned(Kind.ACCOUNT, project.hash());
    }

    CompletionStage<Summarised> read(ProcessId project, Law law) {
        return read(project, law, () -> createdMillis(project));
    }

    CompletionStage<Summarised> read(ProcessId project, Law law, Supplier<CompletionStage<Long>> createdMillis) {
        return queries.project(project)
                .thenCompose(state -> queries.domain(escrowOf(project), AccountState.class)
                        .thenCombine(
                                createdMillis.get(),
                                (escrow, created) ->
                                        new Summarised(state, summary(project, state, escrow, created, law))));
    }

    /** HTTP-22: adds what the escrow has paid, from the entries that the project's previous row does not cover. */
    CompletionStage<Summarised> withPaid(ProcessId project, Summarised read, Optional<ProjectRow> previous) {
        ProjectSummary start = read.summary().toBuilder()
                .setPaid(previous.map(ProjectRow::paid).orElse(BigInteger.ZERO).toString())
                .setPaidEntries(
                        previous.map(row -> row.summary().getPaidEntries()).orElse(0L))
                .build();
        return log.entries(escrowOf(project), start.getPaidEntries())
                .map(stored -> EntryCodec.read(stored).draft())
                .runFold(start, ProjectSummaries::addPayments, materializer)
                .thenApply(summary -> new Summarised(read.state(), summary));
    }

    private static ProjectSummary addPayments(ProjectSummary summary, Draft entry) {
        var total = new BigInteger(summary.getPaid());
        for (Event event : entry.events()) {
            if (event instanceof AccountEvent.Paid paid) {
                total = total.add(paid.amount().units());
            }
        }
        return summary.toBuilder()
                .setPaid(total.toString())
                .setPaidEntries(entry.slot() + 1)
                .build();
    }

    /** HTTP-15. */
    CompletionStage<GetProjectStatusResponse> status(ProcessId project, Law law, InstantSource clock) {
        return read(project, law)
                .thenCompose(read -> new ProjectWaits(queries)
                        .of(project, read.state(), read.summary().getMissingList())
                        .thenApply(wait -> {
                            var status = GetProjectStatusResponse.newBuilder()
                                    .setSummary(read.summary())
                                    .setResultRound(read.state().ranking().best())
                                    .setNowMillis(clock.millis());
                            wait.ifPresent(status::setWait);
                            return status.build();
                        }));
    }

    private CompletionStage<Long> createdMillis(ProcessId project) {
        return log.entry(project, 0)
                .runWith(Sink.head(), materializer)
                .thenApply(first -> EntryCodec.read(project, first).draft().timestampMillis());
    }

    private static ProjectSummary summary(
            ProcessId project, ProjectState.Founded state, AccountState escrow, long createdMillis, Law law) {
        ProjectTerms terms = state.terms();
        List<String> missing =
                state.stage() instanceof Stage.Gathering ? new ProjectStaffing(state).missing(law) : List.of();
        var summary = ProjectSummary.newBuilder()
                .setProject(Ids.toProto(project))
                .setName(TerminalText.escape(ProjectName.displayOrKind(terms)))
                .setOwner(Ids.bytes(state.owner().address()))
                .setCreatedMillis(createdMillis)
                .setPhase(phase(state, missing))
                .setRounds(terms.rounds())
                .setRoundsDone(state.countedRounds())
                .setModel(terms.recipe().model())
                .setReward(terms.reward().units().toString())
                .setEscrow(escrow.total().units().toString())
                .setUpdatePay(terms.updatePay(law).units().toString())
                .setSolverStake(terms.minimumStake(Role.SOLVER, law).units().toString())
                .setOpen(OpenProjects.isOpen(state, escrow.balance(), law))
                .addAllMissing(missing)
                .setMembersOnly(!terms.admits(Role.SOLVER, STRANGER));
        RoundPolicies.settlement(terms).court().map(Ids::toProto).ifPresent(summary::setCourt);
        BountyStatus.of(state)
                .ifPresent(status -> summary.setBounty(bounty(status, summary.getOpen()))
                        .setOpen(false)
                        .setUpdatePay("0"));
        return summary.build();
    }

    private static BountySummary bounty(BountyStatus status, boolean open) {
        return BountySummary.newBuilder()
                .setAmount(status.terms().amount().units().toString())
                .setRemainder(status.remainder().units().toString())
                .setLabel(TerminalText.escape(status.terms().label()))
                .addAllColumns(status.terms().columns().stream()
                        .map(TerminalText::escape)
                        .toList())
                .setOpen(open)
                .setFloorMicros(
                        status.terms().floor().map(BountyFloor::removedMicros).orElse(0L))
                .setFloorRows(status.terms().floor().map(BountyFloor::rows).orElse(0))
                .setNextFloorMicros(status.nextFloorMicros())
                .setOwnerAway(status.isOwnerAway())
                .build();
    }

    private static ProjectPhase phase(ProjectState.Founded state, List<String> missing) {
        if (state.stage() instanceof Stage.Complete) {
            return state.hasRoundsLeft() ? ProjectPhase.PROJECT_PHASE_CLOSED : ProjectPhase.PROJECT_PHASE_COMPLETE;
        }
        if (state.stage() instanceof Stage.Paused) {
            return ProjectPhase.PROJECT_PHASE_PAUSED;
        }
        return missing.isEmpty() || state.awaitsChecks()
                ? ProjectPhase.PROJECT_PHASE_TRAINING
                : ProjectPhase.PROJECT_PHASE_WAITING;
    }
}
