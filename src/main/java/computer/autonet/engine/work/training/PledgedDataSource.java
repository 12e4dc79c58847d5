package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.evaluation.Measurement;
import computer.autonet.engine.work.training.replay.PublishedRound;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Solvers encrypt their pledged data to each committee, which replays their training (WORK-17, WORK-18). */
final class PledgedDataSource extends SolverDataSource {
    @Override
    Optional<IllegalStateException> mismatch(SolverInputs inputs, TaskTerms terms) {
        return Optional.ofNullable(terms.data().get(inputs.context().me()))
                .filter(joined -> !joined.equals(inputs.ownData().root()))
                .map(joined -> SharedData.changed(joined, inputs.ownData().root()));
    }

    @Override
    CompletionStage<DataShare> share(
            SolverInputs inputs,
            TaskState.Evidence evidence,
            Supplier<CompletionStage<EncryptedUpdate>> update,
            Supplier<CompletionStage<Optional<byte[]>>> run) {
        return run.get().thenCompose(points -> inputs.shared().store(inputs.ownData(), evidence, points));
    }

    @Override
    Measurement measurement(ParticipantContext context) {
        return new Measurement(context, new TrainingReplay(context)::of);
    }

    @Override
    public <T> T withAuditData(
            PublishedRound round,
            Update update,
            Optional<DataShare> share,
            Optional<Hash> disclosed,
            Function<Examination, T> fault,
            Function<AuditData, T> use) {
        Identity solver = update.solver();
        DataShare shared = share.orElseThrow();
        Optional<Salt> key = shared.dataKey().or(() -> disclosed).map(hash -> Salt.of(hash.toArray()));
        if (key.isEmpty()) {
            return fault.apply(
                    Examination.of(ChallengeOutcome.STANDS, "the challenge has no key to the solver's data"));
        }
        Optional<byte[]> stored = round.blob(shared.ciphertext(), round.model().maxBytes(Integer.MAX_VALUE));
        if (stored.isEmpty()) {
            return fault.apply(Examination.missing(ChallengeOutcome.UNAVAILABLE, "the solver's data is missing"));
        }
        Optional<Examples> pledged = ShardCodec.decrypt(key.get(), stored.get())
                .flatMap(ParticipantContext::examples)
                .filter(examples ->
                        examples.root().equals(Tables.at(round.terms().data(), solver)));
        return pledged.isPresent()
                ? use.apply(new AuditData(
                        pledged.get().canonical(),
                        () -> SharedData.ofRun(key.get(), round.decided().evidence(), solver)))
                : fault.apply(Examination.of(
                        shared.dataKey().isPresent() ? ChallengeOutcome.FALSE : ChallengeOutcome.STANDS,
                        "the key does not open the pledged data"));
    }

    /** Without open data, a seat that challenges has to publish the key that the solver gave it. */
    @Override
    public Optional<Hash> keyToDisclose(PublishedRound round, DataShare share, List<Hash> seatKeys) {
        if (share.dataKey().isPresent()) {
            return Optional.empty();
        }
        Salt key = round.unlock(share.keys(), seatKeys)
                .flatMap(ciphers -> ciphers.data().key())
                .orElseThrow(() -> encrypted("the round's committee"));
        return Optional.of(Hash.of(key.toArray()));
    }
}
