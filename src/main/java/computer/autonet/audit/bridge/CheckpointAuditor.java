package computer.autonet.audit.bridge;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.port.BridgeChain;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** BRIDGE-10: derives checkpoints from the logs, and compares those on the chain with them. For one thread. */
public final class CheckpointAuditor {
    private final BridgeLog bridge;
    private final BridgeChain chain;
    private final CertificateReplay replay;
    private final Map<ProcessId, RoundHistory> projects = new HashMap<>();
    private Optional<Settlement> latest = Optional.empty();

    public CheckpointAuditor(BridgeLog bridge, BridgeChain chain) {
        this.bridge = bridge;
        this.chain = chain;
        this.replay = new CertificateReplay(bridge.source(), bridge.genesis());
    }

    /** The certificates that cover a time, oldest first. One with an empty batch is left out, so that a log root names one certificate. */
    public List<Certificate> certificatesFrom(long millis) {
        return replay.certificates()
                .filter(signed -> signed.atMillis() >= millis)
                .map(SignedCertificate::certificate)
                .filter(certificate -> certificate.entries() > 0)
                .toList();
    }

    /** The settlement that was derived last. */
    public Optional<Settlement> latest() {
        return latest;
    }

    /**
     * Replays all logs up to a certificate.
     *
     * @throws UnverifiedException if they are missing or invalid, or the signers have attested something false
     */
    public Settlement settle(Certificate certificate) {
        Settlement settlement =
                latest.filter(known -> known.certificate().equals(certificate)).orElseGet(() -> derive(certificate));
        latest = Optional.of(settlement);
        Set<ChainEvent> events = Set.copyOf(chain.events());
        settlement
                .bridge()
                .deposits()
                .forEach((number, credit) -> require(
                        events.contains(new ChainEvent.Deposited(number, credit.owner(), credit.amount())),
                        "deposit " + number + " was credited, but is not on the chain"));
        Set<FinalRound> rounds = Set.copyOf(settlement.finalRounds());
        settlement
                .bridge()
                .rounds()
                .forEach((index, round) -> require(rounds.contains(round), "leaf " + index + " is not a final round"));
        return settlement;
    }

    private Settlement derive(Certificate certificate) {
        LogsSnapshot snapshot = replay.statesAt(certificate);
        BridgeState certified = BridgeState.NONE;
        List<FinalRound> rounds = new ArrayList<>();
        for (ProcessState<?> state : snapshot.states()) {
            if (state.id().equals(bridge.id())) {
                certified = bridge.completed(state);
            } else if (state.domain() instanceof ProjectState.Founded project) {
                rounds.addAll(projects.computeIfAbsent(
                                state.id(), id -> new RoundHistory(bridge.source(), bridge.genesis(), id))
                        .finalRounds(project, state.nextSlot()));
            }
        }
        rounds.sort(Comparator.comparing(FinalRound::project).thenComparingInt(FinalRound::round));
        return new Settlement(
                bridge.last().contracts(),
                certificate,
                certified,
                ExitBalances.at(snapshot, bridge, certified),
                rounds);
    }

    /**
     * Checks a checkpoint that is on the chain.
     *
     * @throws UnverifiedException unless it follows from the logs
     */
    public Settlement verify(Hash checkpoint) {
        var unused = chain.events();
        AnchorRoots anchored = chain.roots(checkpoint)
                .filter(roots -> roots.id(bridge.last().contracts()).equals(checkpoint))
                .orElseThrow(() -> new ChainException(
                        ChainException.Reason.NOT_CONFIRMED,
                        "no finalized block has checkpoint " + checkpoint.brief(),
                        "retry later, or use an RPC endpoint that keeps old events"));
        Certificate certificate = certificateOf(anchored)
                .orElseThrow(() -> new UnverifiedException(
                        RefereeVerdict.UNAVAILABLE,
                        "the logs end before its certificate, or have a different history"));
        // An old exit root would pay balances again that were withdrawn since.
        require(
                chain.roots(anchored.parent())
                                .flatMap(this::certificateOf)
                                .map(Certificate::number)
                                .orElse(0L)
                        <= certificate.number(),
                "its certificate is older than that of its parent");
        Settlement settlement = settle(certificate);
        AnchorRoots derived = settlement.roots(anchored.epoch(), anchored.parent());
        require(derived.stateRoot().equals(anchored.stateRoot()), "its state root does not follow from the logs");
        require(
                derived.withdrawalRoot().equals(anchored.withdrawalRoot()),
                "its withdrawal root does not follow from the logs");
        require(derived.equals(anchored), "its exit root or deposit count does not follow from the logs");
        return settlement;
    }

    private Optional<Certificate> certificateOf(AnchorRoots roots) {
        return replay.certificates()
                .map(SignedCertificate::certificate)
                .filter(certificate -> certificate.logRoot().equals(roots.logRoot()))
                .findFirst();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new UnverifiedException(RefereeVerdict.FALSE, otherwise);
        }
    }
}
