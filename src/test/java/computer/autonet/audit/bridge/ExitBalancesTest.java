package computer.autonet.audit.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.LogCursor;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeTerms;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.ExitBalance;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.ManualLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExitBalancesTest {
    private static final SigningKey USER = Ed25519Key.ofSeed(Hash.digest("user").toArray());
    private static final Secp256k1Key SIGNER =
            Secp256k1Key.ofSeed(Hash.digest("signer").toArray());
    private static final Bytes ADDRESS = SIGNER.ethereumAddress();

    private final Genesis genesis = new Genesis(
            "exit",
            KnownVersions.latest(),
            1,
            Tables.copyOf(Map.of(USER.identity(), Amount.ofTokens(1_000))),
            Tables.empty(),
            USER.identity(),
            List.of());
    private final ManualLedger ledger = new ManualLedger(genesis);
    private final ProcessId account =
            ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), USER.identity().address());
    private final ProcessId bridge = ProcessId.created(BridgeRules.KIND, account, 0, 0);
    private final LogSource source = new LogSource() {
        @Override
        public String genesisJson() {
            return GenesisCodec.toJson(genesis);
        }

        @Override
        public List<ProcessId> processes() {
            return List.of(account, bridge, ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), bridge.hash()));
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            return ledger.log(process).stream()
                    .skip(fromSlot)
                    .map(SealedEntry::stored)
                    .toList();
        }

        @Override
        public Optional<byte[]> blob(BlobId id) {
            return Optional.empty();
        }
    };

    private void send(ProcessId target, Command command) {
        ledger.submit(USER, target, command);
        ledger.settle();
    }

    @Test
    void bridge14MoneyInFlightIsCountedExactlyOnceWhereverACertificateCutsTheLogs() {
        List<Bytes> keys = List.of(ADDRESS);
        var terms = new BridgeTerms(
                new BridgeContracts(1, 0, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS),
                bridge.hash(),
                Amount.ofTokens(100),
                Amount.ofTokens(1),
                1,
                1_000,
                1,
                bridge.hash());
        send(
                account,
                BridgeCommand.Found.create(
                        USER.identity(), terms, new BridgeMembers(SignerSet.of(0, keys, terms.bond()), keys, keys)));
        send(account, AccountCommand.RegisterKey.derived(KeyUse.CHAIN, USER, genesis.networkId(), 0));
        List<Long> founded = source.processes().stream()
                .map(id -> ledger.process(id).nextSlot())
                .toList();
        var log = new BridgeLog(source, bridge);
        // The first withdrawal is refused and returns, because deposit 0 is not confirmed yet.
        send(account, BridgeCommand.Withdraw.transfer(bridge, ADDRESS, Amount.ofTokens(3)));
        send(
                bridge,
                BridgeCommand.Attest.signed(
                        bridge,
                        log.read(),
                        new Attestation.Events(
                                0,
                                List.of(
                                        new ChainEvent.Deposited(0, bridge.hash(), Amount.ofTokens(900)),
                                        new ChainEvent.Deposited(
                                                1, USER.identity().address(), Amount.ofTokens(20)))),
                        SIGNER,
                        USER.identity()));
        send(account, BridgeCommand.Withdraw.transfer(bridge, ADDRESS, Amount.ofTokens(7)));

        List<LogsSnapshot> cuts = new ArrayList<>();
        for (ProcessState<?> user : history(0, founded)) {
            for (ProcessState<?> process : history(1, founded)) {
                history(2, founded).forEach(reserve -> cuts.add(cut(List.of(user, process, reserve))));
            }
        }
        assertThat(cuts)
                .filteredOn(ExitBalancesTest::hasAllUnderWay)
                .hasSizeGreaterThan(10)
                .allSatisfy(cut -> {
                    var state = (BridgeState) cut.states().get(1).domain();
                    var certificate = new Certificate(
                            1,
                            bridge.hash(),
                            bridge.hash(),
                            bridge.hash(),
                            bridge.hash(),
                            1,
                            new BlobId(bridge.hash()));
                    assertThat(new Settlement(terms.contracts(), certificate, state, List.of(), List.of())
                                    .creditedDeposits())
                            .as("deposit 0 is never refundable")
                            .isPositive();
                    assertThat(ExitBalances.at(cut, log, state))
                            .extracting(ExitBalance::amount)
                            .containsExactly(Amount.ofTokens(1_000).minus(state.reserve()));
                });
    }

    private List<ProcessState<?>> history(int process, List<Long> from) {
        ProcessId id = source.processes().get(process);
        var cursor = new LogCursor(source, genesis, id);
        return LongStream.rangeClosed(from.get(process), ledger.process(id).nextSlot())
                .<ProcessState<?>>mapToObj(entries -> cursor.advance(entries, (before, entry) -> {}))
                .toList();
    }

    private static boolean hasAllUnderWay(LogsSnapshot cut) {
        Map<List<ProcessId>, Long> open = new HashMap<>();
        for (ProcessState<?> state : cut.states()) {
            state.sent().forEach((receiver, last) -> open.merge(List.of(state.id(), receiver), last, Long::sum));
            state.received().forEach((source, last) -> open.merge(List.of(source, state.id()), -last, Long::sum));
        }
        cut.underWay()
                .forEach(way -> open.merge(
                        List.of(way.source(), way.receiver()),
                        (long) -way.messages().size(),
                        Long::sum));
        return open.values().stream().allMatch(missing -> missing == 0);
    }

    private static LogsSnapshot cut(List<ProcessState<?>> states) {
        List<LogsSnapshot.UnderWay> ways = new ArrayList<>();
        for (ProcessState<?> from : states) {
            for (ProcessState<?> to : states) {
                long open =
                        from.sent().getOrDefault(to.id(), 0L) - to.received().getOrDefault(from.id(), 0L);
                if (open > 0) {
                    ways.add(new LogsSnapshot.UnderWay(
                            from.id(),
                            to.id(),
                            Stream.generate(from::head).limit(open).toList()));
                }
            }
        }
        return new LogsSnapshot(1, states, ways);
    }
}
