package computer.autonet.client.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.ReportedProject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** Files and lists reports that a project breaks the constitution (REPORT-01). Methods block. */
public record ProjectReports(NetworkClient client) {
    /**
     * Where reports are heard, and at what price.
     *
     * @param deposit the bond and the most that fees can cost
     */
    public record Venue(ProcessId court, List<Identity> jurors, Amount bond, Amount deposit) {}

    /** A report whose trial has opened. */
    public record Filed(ProcessId trial, Venue venue) {}

    /** Empty if the network's rules are too old, or its constitution has no court. */
    public Optional<Venue> venue() {
        Law law = await(client.law());
        if (!RulesFeature.PROJECT_REPORTS.isEnacted(law)) {
            return Optional.empty();
        }
        Genesis genesis = await(client.genesis());
        ProcessId constitution = ProcessId.owned(Kind.CONSTITUTION, genesis.networkId(), genesis.networkId());
        Citation citation = await(ProvedFacts.current(
                client,
                view -> view.state(constitution, ConstitutionState.class)
                        .thenApply(state -> Citation.of(state.orElseThrow(), genesis)),
                Function.identity()));
        return citation.reportCourt()
                .flatMap(court -> terms(court)
                        .map(terms -> new Venue(
                                court,
                                ReportTrial.jurors(terms, citation),
                                law.amount(Parameter.REPORT_BOND),
                                ReportTrial.deposit(court, terms, genesis, law))));
    }

    /** The guardians can appoint an id that nobody has created. */
    private Optional<CourtTerms> terms(ProcessId court) {
        try {
            return await(client.at(Freshness.FIXED).state(court, CourtState.Founded.class))
                    .map(CourtState.Founded::terms);
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Locks the deposit, and waits until the trial opens.
     *
     * @throws RefusedException if the report is not admitted, which costs nothing
     */
    public Filed file(SigningKey reporter, ProcessId project, String statement) {
        RulesFeature.PROJECT_REPORTS.unlessEnacted(await(client.law())).ifPresent(refusal -> {
            throw new RefusedException(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
        Venue venue = venue().orElseThrow(() -> new RefusedException(
                "NO_COURT",
                "the constitution names no court",
                "have the guardians appoint one: court create --juror ADDRESS, then law propose --court ID"));
        var report = new CourtCommand.Report(project, statement);
        return new Filed(
                new CourtFiling(client, reporter, venue.court()).file(report, venue.deposit(), "REPORT_PENDING"),
                venue);
    }

    /** The reports that the constitution's court is trying. */
    public List<JuryDuty.Case> open() {
        return matching(report -> true);
    }

    /** Those of several projects, with one read of the court. */
    public List<JuryDuty.Case> open(Collection<ProcessId> projects) {
        return matching(report -> projects.contains(report.project()));
    }

    private List<JuryDuty.Case> matching(Predicate<ReportedProject> wanted) {
        return venue().map(venue -> new JuryDuty(client)
                        .open(
                                venue.court(),
                                docket -> docket.report().filter(wanted).isPresent()))
                .orElse(List.of());
    }

    private <T> T await(CompletionStage<T> answer) {
        try {
            return client.timer().await(answer.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RefusedException refused ? refused : e;
        }
    }
}
