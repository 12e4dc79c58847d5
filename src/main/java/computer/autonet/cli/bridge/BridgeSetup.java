package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeDeployment;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeTerms;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates a bridge in three steps: the contracts, the process and deposit 0. A repeated run skips the steps that are done. */
public record BridgeSetup(BridgeDeployment deployment, Amount outside, Duration interval, Hash steward) {
    /** The staking contract's minimum for the role in which signers bond. */
    public static final Amount BOND = Law.FIRST.minimumStake(Role.COORDINATOR);

    public BridgeLog run(Session session, SigningKey owner, ChainWallet wallet, Consumer<String> progress) {
        session.require(RulesFeature.BRIDGES);
        Genesis genesis = session.await(session.client().genesis());
        Amount supply = genesis.issued().getOrDefault(Asset.ATN, Amount.ZERO);
        var source = new GatewayLogSource(session);
        List<BridgeLog> earlier = createdBy(session, owner.identity());
        Amount bonds = BOND.share(deployment.members().signers().seats().size(), 1);
        if (!outside.covers(bonds)
                || !supply.minus(Amount.ofTokens(1).min(supply)).covers(outside)) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "--outside is " + outside + " ATN",
                    "give at least the signers' bonds, " + bonds + ", and less than the supply, " + supply);
        }
        Amount balance = session.await(session.client().account(owner.identity().address()))
                .state()
                .balance();
        if (earlier.isEmpty() && !balance.covers(outside)) {
            throw CliException.users(
                    "INSUFFICIENT_FUNDS",
                    "the account has " + balance.brief() + " ATN and must pay " + outside + " into the reserve",
                    "lower --outside");
        }
        BridgeContracts contracts = deployment.run(wallet, genesis.networkId(), supply, progress);
        try (var link = BridgeConnection.open(deployment.rpc(), contracts, Optional.of(wallet))) {
            link.finishPending();
            var chain = new AnchorClient(link, 1);
            BridgeLog log = earlier.stream()
                    .filter(known -> known.last().contracts().equals(contracts))
                    .findFirst()
                    .orElseGet(() -> new BridgeLog(source, found(session, owner, contracts, chain)));
            Amount locked = supply.minus(log.read().terms().orElseThrow().outside());
            var funds = new BridgeFunds(link);
            if (funds.depositCount() == 0) {
                progress.accept("locking " + locked + " ATN in the contract");
                funds.deposit(locked, log.id().hash());
            } else {
                progress.accept("an earlier run created this bridge; its settings are unchanged");
            }
            return log;
        }
    }

    /** Reads the owner's log, because a gateway that left a bridge out of a list could have the reserve paid twice. */
    public static List<BridgeLog> createdBy(Session session, Identity owner) {
        ProcessId account = session.account(owner.address());
        var commands = GatewayLogSource.forCommands(session, account);
        List<ProcessId> bridges = new ArrayList<>();
        long slot = 0;
        List<Bytes> part;
        do {
            part = commands.entries(account, slot);
            slot += part.size();
            part.stream()
                    .flatMap(stored -> EntryCodec.read(account, stored).draft().created(account).stream())
                    .filter(id -> id.kind().equals(BridgeRules.KIND))
                    .forEach(bridges::add);
        } while (LogSource.isFull(part));
        return bridges.stream()
                .map(id -> new BridgeLog(new GatewayLogSource(session), id))
                .filter(log -> log.read().terms().isPresent())
                .toList();
    }

    private ProcessId found(Session session, SigningKey owner, BridgeContracts contracts, AnchorClient chain) {
        BridgeMembers members = deployment.members();
        if (chain.events().stream().anyMatch(ChainEvent.Deposited.class::isInstance)
                || !chain.signers().equals(members.signers())
                || !chain.referees().addresses().equals(members.referees())) {
            throw CliException.users(
                    "DEPLOYMENT_DIFFERS",
                    "an earlier run deployed contracts for other keys or another owner",
                    "repeat its flags, or use another --data-dir");
        }
        var terms = new BridgeTerms(
                contracts,
                chain.checkpointAt(0),
                outside,
                BOND,
                members.signers().seats().size(),
                interval.toMillis(),
                deployment.confirmations(),
                steward);
        ProcessId id = session.submit(owner, BridgeCommand.Found.create(owner.identity(), terms, members))
                .created()
                .get(0);
        if (session.created(id, BridgeState.class).flatMap(BridgeState::terms).isEmpty()) {
            throw CliException.ours(
                    "TIMED_OUT", id + " has not started yet", "repeat the command when bridge show --bridge finds it");
        }
        return id;
    }
}
