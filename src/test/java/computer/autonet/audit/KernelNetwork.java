package computer.autonet.audit;

import computer.autonet.app.bench.sim.SimulatedProcess;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.LedgerCapture;
import computer.autonet.testkit.ManualLedger;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A {@link ManualLedger} with funded keys, whose logs can be exported and audited. */
public final class KernelNetwork extends ManualLedger implements LogSource {
    public static final long START_MILLIS = 1_800_000_000_000L;

    /** The first of the rich has all of it. */
    static final Asset GOLD = new Asset(Hash.digest("gold"));

    public KernelNetwork(List<? extends SigningKey> rich) {
        this(rich, Law.FIRST);
    }

    public KernelNetwork(List<? extends SigningKey> rich, Law law) {
        super(genesis(rich, law));
        nowMillis = START_MILLIS;
        LedgerCapture.register(this);
    }

    private static Genesis genesis(List<? extends SigningKey> rich, Law law) {
        var allocations = new TreeMap<Identity, Amount>();
        rich.forEach(key -> allocations.put(key.identity(), Amount.ofTokens(100_000)));
        var gold = new TreeMap<Identity, Amount>();
        gold.put(rich.get(0).identity(), new Amount(BigInteger.valueOf(1_000)));
        var assets = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        assets.put(GOLD, gold);
        return FirstGenesis.of(
                "audit-test",
                law,
                1_000,
                allocations,
                assets,
                key("treasury").identity(),
                List.of(rich.get(0).identity()));
    }

    public static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    public ProcessId account(SigningKey key) {
        return account(key.identity());
    }

    /** How a process answers a request that another one has made up. */
    public Code bounced(ProcessId source, ProcessId receiver, Command command) {
        ProcessState<?> state = process(receiver);
        var message = new Input.FromProcess(
                source,
                1_000,
                0,
                nowMillis,
                Hash.digest("made up"),
                state.received().getOrDefault(source, 0L) + 1,
                new Payload.Ask(command));
        Outcome outcome = host(receiver).decide(message, nowMillis);
        return ((Outcome.Record) outcome).draft().bounced().orElseThrow().code();
    }

    @Override
    public String genesisJson() {
        return GenesisCodec.toJson(genesis);
    }

    @Override
    public Changes changes(Bytes cursor) {
        return changes.since(cursor);
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        return hosts.containsKey(process)
                ? host(process).journal.stream()
                        .skip(fromSlot)
                        .limit(PART)
                        .map(SimulatedProcess.Stored::bytes)
                        .toList()
                : List.of();
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return Optional.ofNullable(blobs.get(id));
    }
}
