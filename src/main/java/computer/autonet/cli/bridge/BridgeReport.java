package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.VoteTopic;
import computer.autonet.service.bridge.BridgeService;
import computer.autonet.support.Plural;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The output of {@code bridge show}: each transfer's status and next step. With a chain connection it adds what the signers have not reported yet. */
final class BridgeReport {
    /** Finished transfers that are listed; unfinished ones always are. */
    private static final int RECENT = 20;

    private final BridgeLog log;
    private final BridgeState state;
    private final Optional<BridgeConnection> link;
    private final List<ChainEvent> unreported;

    BridgeReport(BridgeLog log, Optional<BridgeConnection> link) {
        this.log = log;
        this.state = log.read();
        this.link = link;
        this.unreported = link.stream()
                .flatMap(open -> new AnchorClient(open, 1).events().stream())
                .skip(state.nextEvent())
                .toList();
    }

    Report report(Optional<Hash> owner, long nowMillis) {
        Predicate<Hash> shown = who -> owner.map(who::equals).orElse(true);
        Optional<Amount> held = link.map(open -> new BridgeFunds(open).held());
        return new Report()
                .with("bridge", log.id())
                .with("status", status())
                .with("chain", state.contracts().chainId())
                .with("contract", EvmWords.hex(state.contracts().anchor()))
                .with("token", EvmWords.hex(state.contracts().token()))
                .with("steward", state.terms().orElseThrow().steward())
                .with("last checkpoint", state.lastEpoch())
                .with("last final checkpoint", count(AnchorStatus.FINAL))
                .with("open challenges", count(AnchorStatus.CHALLENGED))
                .with("lag seconds", BridgeService.lagSeconds(state, nowMillis))
                .with("final rounds", state.rounds().size())
                .with("reserve", state.reserve())
                .with("locked on chain", held)
                .with("sums agree", held.filter(any -> !isClosed()).map(this::sumsAgree))
                .with("members", members())
                .with("deposits", deposits(shown))
                .with("withdrawals", withdrawals(shown));
    }

    private long count(AnchorStatus status) {
        return state.checkpoints().values().stream()
                .filter(checkpoint -> checkpoint.status() == status)
                .count();
    }

    private boolean isClosed() {
        return state.closed() || unreported.contains(new ChainEvent.Closed());
    }

    String status() {
        if (isClosed()) {
            return "closed for good; run bridge exit";
        }
        if (state.discredited()
                || unreported.stream()
                        .anyMatch(event -> event instanceof ChainEvent.StatusChanged changed
                                && changed.status() == AnchorStatus.REJECTED)) {
            return "halted by a rejected checkpoint; the DAO must seat new signers, then the steward runs bridge reseat";
        }
        if (state.deposits().isEmpty()) {
            return "waiting for its signers; each runs bridge bond, and a node with --bridge";
        }
        String checkpoint = "active; checkpoint " + (state.lastEpoch() + 1);
        if (state.signed().isPresent()) {
            return checkpoint + " is signed, and needs bonded signers and a relayer with gas money";
        }
        return state.open()
                ? checkpoint + " needs the validators' next certificate, and is signed by "
                        + votes(VoteTopic.CHECKPOINT)
                : "active";
    }

    private String votes(VoteTopic topic) {
        return state.votes().stream().filter(vote -> vote.topic() == topic).count() + " of "
                + Plural.count(state.signers().seats().size(), "signer");
    }

    /** The contract and the reserve together hold the supply, plus each transfer that one side has received and the other has not paid. */
    private boolean sumsAgree(Amount held) {
        Amount expected = Stream.concat(
                        newDeposits().map(ChainEvent.Deposited::amount),
                        state.withdrawals().entrySet().stream()
                                .filter(row -> !isClaimed(row.getKey()))
                                .map(row -> row.getValue().amount()))
                .reduce(log.genesis().issued().getOrDefault(Asset.ATN, Amount.ZERO), Amount::plus);
        return held.plus(state.reserve()).equals(expected);
    }

    private Stream<ChainEvent.Deposited> newDeposits() {
        return unreported.stream()
                .filter(ChainEvent.Deposited.class::isInstance)
                .map(ChainEvent.Deposited.class::cast)
                .filter(deposit -> deposit.number() > 0);
    }

    private boolean isClaimed(long index) {
        return Tables.at(state.withdrawals(), index).claimed() || unreported.contains(new ChainEvent.Claimed(index));
    }

    private List<Report> members() {
        List<Bytes> seated = state.signers().addresses();
        return Stream.concat(
                        Stream.concat(seated.stream(), state.members().candidates().stream())
                                .distinct()
                                .map(address -> new Report()
                                        .with("address", EvmWords.hex(address))
                                        .with("role", seated.contains(address) ? "signer" : "standby")
                                        .with("bond", link.map(open -> new BridgeFunds(open).bondOf(address)))),
                        state.members().referees().stream()
                                .map(address -> new Report()
                                        .with("address", EvmWords.hex(address))
                                        .with("role", "referee")))
                .toList();
    }

    private List<Report> deposits(Predicate<Hash> shown) {
        List<Report> credited = state.deposits().entrySet().stream()
                .filter(row -> row.getKey() > 0 && shown.test(row.getValue().owner()))
                .map(row -> deposit(row.getKey(), row.getValue())
                        .with(
                                "status",
                                state.deferred().containsKey(row.getValue().owner()) ? "being credited" : "credited")
                        .with("next", "nothing"))
                .toList();
        return Stream.concat(
                        credited.stream().skip(Math.max(0, credited.size() - RECENT)),
                        newDeposits()
                                .filter(deposit -> shown.test(deposit.to()))
                                .map(deposit -> deposit(deposit.number(), new Payment(deposit.to(), deposit.amount()))
                                        .with("status", "on chain; " + votes(VoteTopic.EVENTS) + " report new events")
                                        .with(
                                                "next",
                                                isClosed() ? command("exit") : "wait for finality and the signers")))
                .toList();
    }

    private static Report deposit(long number, Payment credit) {
        return new Report().with("deposit", number).with("to", credit.owner()).with("amount", credit.amount());
    }

    private List<Report> withdrawals(Predicate<Hash> shown) {
        List<Long> all = state.withdrawals().entrySet().stream()
                .filter(row -> shown.test(row.getValue().payer()))
                .map(Map.Entry::getKey)
                .toList();
        return IntStream.range(0, all.size())
                .filter(i -> i >= all.size() - RECENT || !isClaimed(all.get(i)))
                .mapToObj(i -> withdrawal(all.get(i)))
                .toList();
    }

    Report withdrawal(long index) {
        BridgeWithdrawal withdrawal = Tables.at(state.withdrawals(), index);
        Report row = new Report()
                .with("withdrawal", index)
                .with("to", EvmWords.hex(withdrawal.recipient()))
                .with("amount", withdrawal.amount());
        if (isClaimed(index)) {
            return row.with("status", "paid").with("next", "nothing");
        }
        String claim = command("claim " + index);
        var covering = state.checkpoints().entrySet().stream()
                .filter(entry -> entry.getValue().leaves() > index)
                .findFirst();
        if (covering.filter(entry -> entry.getValue().status() == AnchorStatus.FINAL
                        || unreported.contains(new ChainEvent.StatusChanged(entry.getKey(), AnchorStatus.FINAL)))
                .isPresent()) {
            return row.with("status", "final").with("next", claim);
        }
        if (isClosed()) {
            return row.with("status", "cancelled by the closure").with("next", command("exit"));
        }
        return row.with(
                        "status",
                        covering.map(entry -> "in checkpoint " + entry.getKey()
                                        + (entry.getValue().status() == AnchorStatus.CHALLENGED
                                                ? ", which is challenged"
                                                : ", final after "
                                                        + Instant.ofEpochSecond(
                                                                entry.getValue().untilSeconds())))
                                .orElse("waits for a checkpoint"))
                .with("next", "when final: " + claim);
    }

    private String command(String words) {
        return Program.called() + " bridge " + words + " --bridge " + log.id().brief();
    }
}
