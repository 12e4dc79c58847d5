package computer.autonet.engine.bridge;

import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** BRIDGE-13: signs the verdict on the oldest challenged checkpoint, and sends the ruling once two thirds of the referees agree. */
public final class BridgeReferee {
    private final BridgeLog log;
    private final BridgeChain chain;
    private final Secp256k1Key key;
    private final Optional<BridgeVoter> voter;
    private final List<Bytes> imported;
    private final Consumer<String> news;
    private Bytes announced = Bytes.EMPTY;

    /**
     * @param voter shares the signature through the bridge process; absent without a node
     * @param imported other referees' signatures that were passed by hand
     */
    public BridgeReferee(
            BridgeLog log,
            BridgeChain chain,
            Secp256k1Key key,
            Optional<BridgeVoter> voter,
            List<Bytes> imported,
            Consumer<String> news) {
        this.log = log;
        this.chain = chain;
        this.key = key;
        this.voter = voter;
        this.imported = List.copyOf(imported);
        this.news = news;
    }

    /** @param assessments the result of the watcher's turn */
    public void turn(List<BridgeWatcher.Assessment> assessments) {
        assessments.stream()
                .filter(result -> chain.status(result.id()).equals(Optional.of(AnchorStatus.CHALLENGED)))
                .findFirst()
                .ifPresent(this::judge);
    }

    private void judge(BridgeWatcher.Assessment result) {
        BridgeChain.OpenDispute dispute = chain.dispute(result.id());
        if (result.verdict() == RefereeVerdict.UNAVAILABLE && chain.nowSeconds() < dispute.overdueSeconds()) {
            return;
        }
        Hash digest = chain.rulingDigest(dispute.number(), result.verdict());
        Bytes own = Bytes.of(key.signDigest(digest.toArray()));
        if (!own.equals(announced)) {
            announced = own;
            news.accept("signed the verdict on checkpoint " + result.epoch()
                    + "; without a node, give the other referees --ruling " + own.toHex());
        }
        Map<Bytes, Bytes> signatures = new HashMap<>(Map.of(key.ethereumAddress(), own));
        imported.forEach(signature ->
                Secp256k1Key.signer(digest, signature).ifPresent(signer -> signatures.put(signer, signature)));
        SignerSet referees = chain.referees();
        if (!referees.isQuorum(signatures.keySet())) {
            var statement = new Attestation.RefereeRuling(digest);
            voter.ifPresent(through -> through.vote(log.read(), statement));
            signatures.putAll(log.read().signatures(statement));
        }
        if (referees.isQuorum(signatures.keySet())) {
            chain.rule(dispute.number(), result.verdict(), signatures);
            news.accept("the referees " + (result.verdict() == RefereeVerdict.TRUE ? "confirmed" : "rejected")
                    + " checkpoint " + result.epoch());
        }
    }
}
