package computer.autonet.engine.challenge;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.client.Verification;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.client.encryption.Readers;
import computer.autonet.engine.stake.JurorPosition;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.trial.Disclosure;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A juror that votes on challenges by computation, and abstains from all other trials (CHAL-04). It stores nothing. */
public final class ComputingJuror {
    private static final long MAX_RETRY_MILLIS = 60_000;

    /** A party can disclose megabytes that prove nothing, so unchanged disclosures are read only this often. */
    private static final long REREAD_MILLIS = 10_000;

    /** A row's input and output can each fill a payload. */
    private static final long MAX_EVIDENCE_BYTES = 2L * MarketRules.MAX_BLOB_BYTES;

    /** An examination, and when to repeat it if it is provisional or lacks evidence. */
    private record Examined(Examination result, long retryMillis, List<Disclosure> disclosures) {}

    private final NetworkClient client;
    private final NetworkClient verifying;
    private final SigningKey key;
    private final ProcessId court;
    private final List<ChallengeExaminer> examiners;
    private final Consumer<String> log;
    private final StakeRenewal renewal;
    private final Map<ProcessId, Examined> examined = new HashMap<>();
    private boolean registered;

    public ComputingJuror(
            NetworkClient client,
            SigningKey key,
            ProcessId court,
            List<ChallengeExaminer> examiners,
            Consumer<String> log) {
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.verifying = client;
        this.key = key;
        this.court = court;
        this.examiners = List.copyOf(examiners);
        this.log = log;
        this.renewal = new StakeRenewal(client, key, RenewalListener.printing(log), () -> {});
    }

    /** Registers an encryption key if this juror has none. Private evidence needs one, so a drawn juror does this at the latest. */
    public void registerKey() {
        if (registered) {
            return;
        }
        try {
            ProcessId account =
                    await(client.network()).owned(Kind.ACCOUNT, key.identity().address());
            await(Readers.missing(verifying, key))
                    .ifPresent(registration -> await(client.submit(key, account, registration)));
            registered = true;
        } catch (CompletionException e) {
            if (Verification.failed(e)) {
                throw e;
            }
            // Without a key it can still abstain, which keeps its bond.
            log.accept("no encryption key for private evidence is registered: "
                    + Causes.of(e).getMessage());
        }
    }

    /** Does what is due now. It blocks while it computes. */
    public void turn() {
        CourtState.Founded state =
                await(client.state(court, CourtState.Founded.class)).orElseThrow();
        await(renewal.step(
                new JurorPosition(court, TrialProofs.confirmTerms(client, court, state), key.identity(), "")));
        List<Docket> seated = state.trials().values().stream()
                .filter(docket -> docket.seated().contains(key.identity()))
                .toList();
        examined.keySet().retainAll(seated.stream().map(Docket::trial).toList());
        // One computation per turn, so that a queue of them cannot delay a reveal past its deadline.
        boolean computed = false;
        for (Docket docket : seated) {
            try {
                computed |= attend(docket, !computed);
            } catch (CompletionException e) {
                report(docket, String.valueOf(Causes.of(e).getMessage()));
            }
        }
    }

    /** Returns whether it computed. */
    private boolean attend(Docket docket, boolean mayCompute) {
        TrialState.Opened trial =
                await(client.state(docket.trial(), TrialState.Opened.class)).orElseThrow();
        if (docket.confidential() && docket.challenge().isPresent() && trial.stage() == TrialState.Stage.SEALING) {
            registerKey();
        }
        Optional<JurySeat> seat =
                trial.panels().isEmpty() ? Optional.empty() : trial.panel().seat(key.identity());
        if (seat.isEmpty()
                || seat.get().choice() != JurySeat.SILENT
                || !TrialProofs.supports(client, court, docket, trial)) {
            return false;
        }
        if (trial.stage() == TrialState.Stage.OPENING) {
            seat.get().seal().ifPresent(seal -> reveal(docket, trial, seal));
        }
        return mayCompute
                && trial.stage() == TrialState.Stage.SEALING
                && seat.get().seal().isEmpty()
                && vote(docket, trial);
    }

    private boolean vote(Docket docket, TrialState.Opened trial) {
        Examined before = examined.get(docket.trial());
        boolean repeats = before != null && before.result().provisional();
        boolean lacked = before != null && before.result().equals(Examination.NO_EVIDENCE);
        if (before != null
                && (repeats || (lacked && before.disclosures().equals(trial.disclosures())))
                && client.timer().millis() < before.retryMillis()) {
            return false;
        }
        boolean mayFollow = await(client.network()).nowMillis() < trial.disclosedMillis();
        Examination result = before == null || repeats || lacked ? examine(docket, trial) : before.result();
        boolean waits = result.equals(Examination.NO_EVIDENCE) && mayFollow;
        long pause = Math.min(
                waits ? REREAD_MILLIS : MAX_RETRY_MILLIS, trial.matter().terms().sealMillis() / 4);
        examined.put(docket.trial(), new Examined(result, client.timer().millis() + pause, trial.disclosures()));
        if (waits) {
            return false;
        }
        if (result.provisional() && !repeats) {
            report(docket, result.reason() + "; will look once more");
        } else {
            await(client.submit(key, docket.trial(), new TrialCommand.Seal(seal(docket, trial, result.outcome()))));
            report(docket, result.reason() + "; vote sealed");
        }
        return true;
    }

    /** Keeps a fifth of the phase, or else half of its rest, for this vote and those of the machine's other keys. Silence is fined. */
    private Duration timeFor(TrialState.Opened trial) {
        long left = Math.max(0, trial.dueMillis() - await(client.network()).nowMillis());
        return Duration.ofMillis(Math.max(left - trial.matter().terms().sealMillis() / 5, left / 2));
    }

    private Examination examine(Docket docket, TrialState.Opened trial) {
        try {
            boolean needsEvidence = docket.confidential() && docket.challenge().isPresent();
            List<Bytes> evidence = needsEvidence
                    ? await(PrivateEvidence.disclosed(client, key, trial, MAX_EVIDENCE_BYTES))
                    : List.of();
            if (needsEvidence && evidence.isEmpty()) {
                return Examination.NO_EVIDENCE;
            }
            Duration time = timeFor(trial);
            return docket.challenge()
                    .flatMap(referred -> examiners.stream()
                            .flatMap(
                                    examiner -> examiner
                                            .examine(
                                                    referred.subject(),
                                                    (Challenge) referred.challenge(),
                                                    evidence,
                                                    time)
                                            .stream())
                            .findFirst())
                    .orElseGet(() -> Examination.of(ChallengeOutcome.UNDECIDED, "this question cannot be computed"));
        } catch (RuntimeException e) {
            if (Verification.failed(e)) {
                throw new CompletionException(Causes.of(e));
            }
            // Anyone can bring a subject that makes an examiner fail, and silence would cost the bond.
            return Examination.missing(
                    ChallengeOutcome.UNDECIDED, String.valueOf(Causes.of(e).getMessage()));
        }
    }

    /** The salt follows from the key, so the sealed vote can be found again after a restart. */
    private void reveal(Docket docket, TrialState.Opened trial, Hash seal) {
        for (ChallengeOutcome vote : ChallengeOutcome.values()) {
            if (seal(docket, trial, vote).equals(seal)) {
                await(client.submit(
                        key,
                        docket.trial(),
                        new TrialCommand.Reveal(vote.ruling(), salt(docket, trial), Optional.empty())));
                report(docket, "voted '" + vote.label() + "'");
            }
        }
    }

    private Hash seal(Docket docket, TrialState.Opened trial, ChallengeOutcome vote) {
        return Panel.seal(docket.trial(), trial.round(), key.identity(), vote.ruling(), salt(docket, trial));
    }

    private Hash salt(Docket docket, TrialState.Opened trial) {
        return Hash.of(key.salt(docket.trial(), trial.round(), "vote").toArray());
    }

    private void report(Docket docket, String text) {
        log.accept("trial " + docket.trial().brief() + ": " + text);
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
