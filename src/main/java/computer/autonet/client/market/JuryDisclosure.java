package computer.autonet.client.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.port.market.RowEvidence;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.Optional;

/**
 * Gives the drawn jurors of one private challenge their evidence, for the buyer or the provider (MARKET-37). The evidence follows from
 * the key and the log, so nothing is stored. It reads only certified states, or a gateway could name its own jurors. Methods block.
 */
public final class JuryDisclosure {
    /** Where the present panel stands. */
    public enum Progress {
        /** No panel is drawn yet, or too few of its jurors have an encryption key. */
        WAITING,
        /** The court has fewer jurors than a panel has seats, and those that enlist now cannot be drawn. */
        NO_PANEL,
        /** A majority of the jurors can read the evidence. */
        SHOWN_TO_MOST,
        SHOWN,
        /** The time for a disclosure to this panel has passed. */
        MISSED,
        /** No further panel can follow. */
        OVER
    }

    private final MarketClient market;
    private final NetworkClient certified;
    private final SigningKey key;
    private final ProcessId trial;
    private Optional<Bytes> evidence = Optional.empty();
    private int round = -1;
    private List<Bytes> readers = List.of();

    public JuryDisclosure(MarketClient market, SigningKey key, ProcessId trial) {
        this.market = market;
        this.certified = market.client().at(Freshness.FIXED);
        this.key = key;
        this.trial = trial;
    }

    /** The challenge of an answer of this market that a docket tries in private. */
    public static Optional<MarketCommand.ChallengeAnswer> challengeOf(Docket docket, ProcessId market) {
        return docket.challenge()
                .filter(referred -> docket.confidential() && referred.subject().equals(market))
                .map(referred -> (MarketCommand.ChallengeAnswer) referred.challenge());
    }

    /** Discloses if the present panel has jurors that cannot read the evidence yet, and now could. */
    public Progress step() {
        Optional<TrialState.Opened> seen = market.await(certified.state(trial, TrialState.Opened.class));
        if (seen.isEmpty()) {
            return Progress.WAITING;
        }
        TrialState.Opened state = seen.get();
        if (state.stage() == TrialState.Stage.OVER) {
            return Progress.OVER;
        }
        if (state.panels().isEmpty() || state.round() == state.panels().size()) {
            return court().filter(court -> court.jurors().size() < court.terms().seats())
                            .isPresent()
                    ? Progress.NO_PANEL
                    : Progress.WAITING;
        }
        if (state.round() != round) {
            round = state.round();
            readers = List.of();
        }
        List<Hash> jurors = state.panel().seats().stream()
                .map(seat -> seat.juror().address())
                .toList();
        boolean inTime = state.stage() == TrialState.Stage.SEALING
                && market.await(certified.network()).nowMillis() < state.disclosedMillis();
        if (inTime && readers.size() < jurors.size()) {
            disclose(market.await(Readers.keys(market.client(), jurors)));
        }
        if (2 * readers.size() <= jurors.size()) {
            return inTime ? Progress.WAITING : Progress.MISSED;
        }
        return inTime && readers.size() < jurors.size() ? Progress.SHOWN_TO_MOST : Progress.SHOWN;
    }

    /** How many jurors of the present panel can read what this party disclosed. */
    public int readers() {
        return readers.size();
    }

    private void disclose(List<Bytes> keys) {
        if (keys.isEmpty() || keys.equals(readers)) {
            return;
        }
        if (evidence.isEmpty()) {
            evidence = challenge().map(this::evidenceFor);
        }
        evidence.ifPresent(plain -> {
            BlobId blob = market.await(market.client().putBlob(key, SealedContent.seal(plain.toArray(), keys)));
            market.await(market.client().submit(key, trial, new TrialCommand.Disclose(blob)));
            readers = keys;
        });
    }

    /** From the market's own court, because a trial's id comes from an uncertified receipt. */
    private Optional<MarketCommand.ChallengeAnswer> challenge() {
        return court().stream()
                .flatMap(court -> court.trials().values().stream())
                .filter(docket -> docket.trial().equals(trial))
                .flatMap(docket -> challengeOf(docket, market.id()).stream())
                .findFirst();
    }

    private Optional<CourtState.Founded> court() {
        return market.await(certified.state(market.terms().court(), CourtState.Founded.class));
    }

    private Bytes evidenceFor(MarketCommand.ChallengeAnswer challenge) {
        LoggedAnswer answer = LoggedAnswer.read(new MarketClient(certified, market.id()), challenge);
        RequestSecret secret = answer.request().secret(market, key);
        return challenge.row() == MarketCommand.ChallengeAnswer.WHOLE
                ? Bytes.of(secret.salt().toArray())
                : answer.evidence(secret, challenge.row() - 1)
                        .map(RowEvidence::toBytes)
                        .orElseThrow(() -> new RefusedException(
                                "UNAVAILABLE",
                                "the input or the answer of request " + challenge.request() + " cannot be read",
                                "retry, or challenge the whole answer after this trial"));
    }
}
