package computer.autonet.service.work;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.work.Participant;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts one participant for one project, after checking its data and its consent to share them (JOIN-01, JOIN-02). */
record ParticipantStarter(NetworkClient client, WorkEngine engine, Keys keys, ProjectWork.Listener listener) {
    Participant start(ParticipantConfig job, ProcessId project, ProjectTerms terms) {
        SigningKey key = keys.signer(job.identity());
        if (!terms.admits(job.role(), key.identity())) {
            Refusal refusal = terms.notAdmitted(new MemberKey(job.role(), key.identity()));
            throw new UserError(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy()));
        }
        return switch (job.role()) {
            case PROPOSER -> proposer(job, key, project, terms);
            case SOLVER -> solver(job, key, project, terms);
            case COORDINATOR -> engine.coordinator(key, project, job.stake(), Duties.OWED);
            case AGGREGATOR -> engine.aggregator(key, project, job.stake(), Duties.OWED);
        };
    }

    /** JOIN-06: refuses a role that the terms rule out for good. A member is let through, and says why it is idle. */
    void requireDrawable(ParticipantConfig job, ProjectState.Founded project) {
        var who = new MemberKey(job.role(), keys.signer(job.identity()).identity());
        Optional<String> obstacle = new ProjectStaffing(project)
                .permanentObstacle(who, who.identity().address());
        if (obstacle.isPresent() && !project.roster().containsKey(who)) {
            throw new UserError(
                    "CANNOT_BE_DRAWN",
                    "'" + job.identity() + "' locks no stake, because " + obstacle.get(),
                    "use a key of another owner for this role, or create the project with another --proposer");
        }
    }

    private LocalData localData(ParticipantConfig job, ProcessId project, ProjectTerms terms) {
        return LocalData.of(job.requiredData(), terms.recipe(), client)
                .withNotes(note -> listener.discloses(project, job.identity(), note));
    }

    private Participant proposer(ParticipantConfig job, SigningKey key, ProcessId project, ProjectTerms terms) {
        if (terms.taskProposers().isPresent()) {
            ignoreData(job, project);
            return engine.proposer(key, project, job.stake(), Duties.OWED);
        }
        String disclosure = "each held-out set is uploaded, and anyone can read it after its round";
        if (job.requiredData().keepPrivate()) {
            throw PrivateSolver.refusal(disclosure);
        }
        HoldoutSource holdout = localData(job, project, terms)
                .holdout(terms, client.law().toCompletableFuture().join());
        listener.discloses(project, job.identity(), disclosure);
        return engine.proposer(key, project, job.stake(), holdout, Duties.OWED);
    }

    private Participant solver(ParticipantConfig job, SigningKey key, ProcessId project, ProjectTerms terms) {
        if (terms.ownerData().isPresent()) {
            ignoreData(job, project);
            return engine.solver(key, project, job.stake(), Duties.OWED);
        }
        Consumer<String> tell = line -> listener.discloses(project, job.identity(), line);
        var briefing = SolverBriefing.of(client, project, terms, job, tell);
        briefing.facts().values().forEach(tell);
        if (terms.bounty().isPresent()) {
            SolverBriefing.checkFloor(client, project, Optional.of(key.identity()))
                    .ifPresent(tell);
            Duties duties = BountyHolder.duties(terms, tell, cause -> listener.failed(project, cause));
            return engine.holder(key, project, job.stake(), briefing.examples(), duties);
        }
        Duties duties = terms.privateData() ? PrivateSolver.duties(terms) : Duties.OWED;
        return engine.solver(key, project, job.stake(), briefing.examples(), duties);
    }

    private void ignoreData(ParticipantConfig job, ProcessId project) {
        job.data()
                .ifPresent(data -> listener.discloses(
                        project,
                        job.identity(),
                        "the project supplies its own data; " + data.set() + " is neither used nor uploaded"));
    }
}
