package computer.autonet.service.migrate;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A genesis file of the earlier format.
 *
 * @param json the file's text
 * @param terms its allocations, treasury and guardians; the law and network id of this value mean nothing
 * @param networkId as the earlier release computed it
 */
record LegacyGenesis(String json, Genesis terms, Hash networkId) {
    /** The only version of the rules, and of the constitution, that the earlier release had. */
    private static final int VERSION = 1;

    /** As in a network that {@code network create} writes (GEN-05). */
    private static final long BEACON_MILLIS = 60_000;

    static LegacyGenesis parse(String json) throws IOException {
        LegacyMessage file = LegacyMessage.parseJson("GenesisFile", json);
        if (file.number("rules_version") != VERSION || file.number("constitution_version") != VERSION) {
            throw new IllegalArgumentException("the genesis does not name version 1 of the rules and the constitution");
        }
        ObjectNode common = (ObjectNode) JSON.readTree(file.json());
        common.remove(List.of("rulesVersion", "constitutionVersion"));
        Genesis terms = GenesisCodec.fromJson(common.toString());
        return new LegacyGenesis(json, terms, networkId(terms));
    }

    /** The genesis in a file; empty if the file holds anything but the genesis of this network. */
    static Optional<LegacyGenesis> read(Path file, Hash network) throws IOException {
        try {
            return Optional.of(parse(TextFile.read(file))).filter(genesis -> genesis.networkId.equals(network));
        } catch (IllegalArgumentException | CodecException | TextFile.NoTextException e) {
            return Optional.empty();
        }
    }

    /** The file that the earlier release wrote for these terms. */
    static LegacyGenesis of(Genesis terms) throws IOException {
        ObjectNode file = (ObjectNode) JSON.readTree(GenesisCodec.toJson(terms));
        file.put("rulesVersion", VERSION).put("constitutionVersion", VERSION).remove("law");
        return parse(JsonMappers.pretty(file) + "\n");
    }

    private static Hash networkId(Genesis terms) {
        List<Hash> allocations = new ArrayList<>();
        terms.allocations()
                .forEach((holder, amount) -> allocations.add(Commitment.tagged("autonet/genesis/allocation/1")
                        .with(holder.address())
                        .with(amount.units())
                        .hash()));
        SortedMap<Asset, List<Hash>> assets = new TreeMap<>();
        for (Identity holder : terms.endowed()) {
            terms.assetsOf(holder)
                    .forEach((asset, amount) -> assets.computeIfAbsent(asset, key -> new ArrayList<>())
                            .add(Commitment.tagged("autonet/genesis/asset/1")
                                    .with(asset.token())
                                    .with(holder.address())
                                    .with(amount.units())
                                    .hash()));
        }
        Commitment id = Commitment.tagged("autonet/genesis/1")
                .with(terms.name())
                .withAll(Genesis.PRINCIPLES.stream().map(Hash::digest).toList())
                .with(VERSION)
                .with(VERSION)
                .with(terms.timeDivisor())
                .withAll(allocations)
                .with(terms.treasury().address())
                .withAll(terms.guardians().stream().map(Identity::address).toList());
        return assets.isEmpty()
                ? id.hash()
                : id.withAll(assets.values().stream().flatMap(List::stream).toList())
                        .hash();
    }

    ProcessId account(Hash owner) {
        return ProcessId.owned(Kind.ACCOUNT, networkId, owner);
    }

    /** The genesis of the network that continues this one with the given balances. */
    Genesis successor(SortedMap<Asset, SortedMap<Identity, Amount>> balances) {
        var others = new TreeMap<>(balances);
        others.remove(Asset.ATN);
        return new Genesis(
                terms.name(),
                KnownVersions.latest().with(Parameter.BEACON_TIME, BEACON_MILLIS),
                terms.timeDivisor(),
                balances.getOrDefault(Asset.ATN, new TreeMap<>()),
                others,
                terms.treasury(),
                terms.guardians());
    }
}
