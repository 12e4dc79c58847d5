package computer.autonet.cli.node;

import static computer.autonet.cli.node.NetworkCommand.OWNER;
import static computer.autonet.cli.node.NetworkCommand.TREASURY;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.support.UserError;
import computer.autonet.terminal.AddressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a new network is to be, and the writing of its genesis, keys, certificates and settings.
 *
 * @param further allocations besides those of the owner and the nodes
 * @param courts its named jurors and judges
 * @param address where others reach its gateway; empty for a trial on one machine
 */
record NetworkPlan(
        String name,
        Law law,
        long timeDivisor,
        List<String> nodes,
        List<Allocation> further,
        FirstCourts courts,
        Optional<HostPort> address) {
    /** The keys of each node: enough to fill a round of three solvers, its committee and an appeal. */
    private static final List<String> IDENTITIES = List.of(
            "proposer",
            "aggregator",
            "solver-1",
            "solver-2",
            "solver-3",
            "coordinator-1",
            "coordinator-2",
            "coordinator-3",
            "coordinator-4",
            "coordinator-5",
            "coordinator-6");

    /** Enough to stake twice the minimum of every role for ten projects. */
    private static final Amount FUNDS = Amount.ofTokens(20_000);

    /** As long as a phase of a project by default. The law's own 20 s are less than a client may wait for one answer that was lost. */
    private static final long BEACON_MILLIS = 60_000;

    private static final Amount OWNER_FUNDS = Amount.ofTokens(1_000_000);

    /** A week becomes a minute. */
    static final long TRIAL_DIVISOR = 10_080;

    /** Makes a genesis with invented keys, so that an invalid allocation is reported before anything is created. */
    void check() {
        var unused = genesis(madeUp());
    }

    Genesis write(Path out) throws IOException {
        Genesis genesis = genesis(createKeys(out));
        NetworkSettings settings = settings(out, genesis);
        var authority = TlsAuthority.create(
                out.resolve(TlsAuthority.FOLDER),
                "autonet " + genesis.networkId().brief());
        Files.writeString(out.resolve("genesis.json"), GenesisCodec.toJson(genesis));
        settings.writeShared(owner(genesis));
        for (String node : nodes) {
            NetworkCommand.certify(authority, out, genesis, node, settings.certifiedHosts());
            settings.writeNode(node);
        }
        return genesis;
    }

    NetworkSettings settings(Path out, Genesis genesis) {
        return new NetworkSettings(out, address, NetworkCourt.of(genesis), courts.settings(genesis));
    }

    /** The owner is a new network's only guardian. */
    static Identity owner(Genesis genesis) {
        return genesis.guardians().get(0);
    }

    /** Writes the keystores and each node's file of addresses, and returns the identities by their names in {@code --allocate}. */
    private SortedMap<String, Identity> createKeys(Path out) throws IOException {
        Files.createDirectories(out);
        SortedMap<String, Identity> holders = new TreeMap<>();
        for (String common : List.of(OWNER, TREASURY)) {
            holders.put(common, identity(keystore(out, common), common));
        }
        for (String node : nodes) {
            Pkcs12Keys keys = nodeKeystore(out, node);
            Map<Identity, String> workers = new LinkedHashMap<>();
            for (String key : IDENTITIES) {
                Identity identity = identity(keys, key);
                holders.put(node + "/" + key, identity);
                // --auto runs no proposer, so that key registers no encryption key.
                if (!key.equals("proposer")) {
                    workers.put(identity, node + "/" + key);
                }
            }
            AddressFile.write(out.resolve(node + ".members"), workers);
        }
        return holders;
    }

    private SortedMap<String, Identity> madeUp() {
        SortedMap<String, Identity> holders = new TreeMap<>();
        List.of(OWNER, TREASURY).forEach(common -> holders.put(common, new Identity(Hash.digest(common))));
        for (String node : nodes) {
            IDENTITIES.forEach(identity -> {
                String holder = node + "/" + identity;
                holders.put(holder, new Identity(Hash.digest(holder)));
            });
        }
        return holders;
    }

    /** GEN-05: the latest versions, a minute for a beacon, and what is given. */
    static Law law(Map<String, String> parameters) {
        SortedMap<String, String> text =
                new TreeMap<>(LawCodec.toText(KnownVersions.latest().with(Parameter.BEACON_TIME, BEACON_MILLIS)));
        text.putAll(parameters);
        try {
            parameters.forEach((label, value) ->
                    Parameter.ofLabel(label).ifPresent(known -> known.unit().parseUnambiguous(value)));
            return LawCodec.fromText(text);
        } catch (UnknownVersionException e) {
            throw new UserError("VERSION_UNKNOWN", "--law: " + e.found(), e.remedy(), e);
        } catch (IllegalArgumentException e) {
            throw new UserError("PARAMETER_INVALID", "--law: " + e.getMessage(), "compare with docs/spec/law.md", e);
        }
    }

    private Genesis genesis(SortedMap<String, Identity> holders) {
        SortedMap<Identity, Amount> atn = new TreeMap<>();
        SortedMap<Asset, SortedMap<Identity, Amount>> others = new TreeMap<>();
        holders.forEach((holder, identity) -> {
            if (!holder.equals(TREASURY)) {
                atn.put(identity, holder.equals(OWNER) ? OWNER_FUNDS : FUNDS);
            }
        });
        try {
            further.forEach(allocation -> allocation.addTo(holders, atn, others));
            Identity owner = Tables.at(holders, OWNER);
            return new Genesis(
                    name,
                    law,
                    timeDivisor,
                    atn,
                    others,
                    Tables.at(holders, TREASURY),
                    List.of(owner),
                    courts.judiciary(owner));
        } catch (IllegalArgumentException e) {
            throw new UserError("ALLOCATION_INVALID", String.valueOf(e.getMessage()), "correct --allocate", e);
        }
    }

    private static Pkcs12Keys keystore(Path out, String name) {
        return NodeKeystore.open(out.resolve(name + ".p12"), out.resolve(name + ".password"));
    }

    /** With the node's own key, so that it can run with a keystore that it may not write. */
    private static Pkcs12Keys nodeKeystore(Path out, String node) {
        Pkcs12Keys keys = keystore(out, node);
        var unused = NodeKeystore.signer(keys, NodeKeystore.OWN);
        return keys;
    }

    private static Identity identity(Pkcs12Keys keys, String name) {
        return NodeKeystore.signer(keys, name).identity();
    }
}
