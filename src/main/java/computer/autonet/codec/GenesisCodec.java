package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.v1.GenesisFile;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the genesis file: JSON for people (GEN-03). */
public final class GenesisCodec {
    private static final int FORMAT = 1;

    private GenesisCodec() {}

    public static String toJson(Genesis genesis) {
        var file = GenesisFile.newBuilder()
                .setFormat(FORMAT)
                .setName(genesis.name())
                .putAllLaw(LawCodec.toText(genesis.law()))
                .setTimeDivisor(genesis.timeDivisor())
                .setTreasury(genesis.treasury().toString());
        for (Identity identity : genesis.endowed()) {
            var allocation = GenesisFile.Allocation.newBuilder().setAddress(identity.toString());
            Amount atn = genesis.allocations().get(identity);
            if (atn != null) {
                allocation.setAtn(atn.toString());
            }
            genesis.assetsOf(identity)
                    .forEach((asset, amount) -> allocation.addAssets(GenesisFile.AssetAmount.newBuilder()
                            .setAsset(asset.toString())
                            .setAmount(asset.write(amount))));
            file.addAllocations(allocation);
        }
        genesis.guardians().forEach(guardian -> file.addGuardians(guardian.toString()));
        genesis.judiciary().jurors().forEach(juror -> file.addJurors(juror.toString()));
        file.setJudge(genesis.judiciary().judge());
        try {
            return JsonFormat.printer().print(file) + "\n";
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("genesis has no JSON form", e);
        }
    }

    /** Whether the text is a genesis file of commit d170c4c, which named versions where there is now a law (MIGRATE-01). */
    public static boolean isOfEarlierRelease(String json) {
        try {
            Set<String> fields = StrictJson.read(json).object().fields().keySet();
            return !fields.contains("law") && (fields.contains("rulesVersion") || fields.contains("rules_version"));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads a genesis file.
     *
     * @throws EarlierReleaseException if the file has to be migrated
     * @throws UnknownVersionException if the network is under versions that this program does not have
     * @throws CodecException if the text is no genesis file; the message says what to mend
     */
    public static Genesis fromJson(String json) {
        try {
            StrictJson.read(json).object();
            var file = GenesisFile.newBuilder();
            JsonFormat.parser().merge(json, file);
            if (file.getFormat() != FORMAT) {
                throw new CodecException("genesis format " + file.getFormat() + " is unknown here, write " + FORMAT);
            }
            Set<Identity> seen = new HashSet<>();
            SortedMap<Identity, Amount> allocations = new TreeMap<>();
            SortedMap<Asset, SortedMap<Identity, Amount>> assets = new TreeMap<>();
            for (GenesisFile.Allocation allocation : file.getAllocationsList()) {
                Identity identity = Identity.ofHex(allocation.getAddress());
                if (!seen.add(identity)) {
                    throw new CodecException("genesis allocates to " + identity + " twice");
                }
                if (!allocation.getAtn().isEmpty() || allocation.getAssetsCount() == 0) {
                    allocations.put(identity, Amount.parseTokens(allocation.getAtn()));
                }
                for (GenesisFile.AssetAmount given : allocation.getAssetsList()) {
                    Asset asset = Asset.parse(given.getAsset());
                    Amount amount = asset.parseAmount(given.getAmount());
                    if (assets.computeIfAbsent(asset, a -> new TreeMap<>()).put(identity, amount) != null) {
                        throw new CodecException("genesis allocates asset " + asset + " to " + identity + " twice");
                    }
                }
            }
            Law law = LawCodec.fromText(file.getLawMap());
            return new Genesis(
                    file.getName(),
                    law,
                    file.getTimeDivisor(),
                    allocations,
                    assets,
                    Identity.ofHex(file.getTreasury()),
                    file.getGuardiansList().stream().map(Identity::ofHex).toList(),
                    judiciary(file, law));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            if (isOfEarlierRelease(json)) {
                throw new EarlierReleaseException("the network's genesis");
            }
            throw new CodecException("the genesis file cannot be read: " + reason(e), e);
        }
    }

    /** GEN-07. */
    private static Judiciary judiciary(GenesisFile.Builder file, Law law) {
        var named =
                new Judiciary(file.getJurorsList().stream().map(Identity::ofHex).toList(), file.getJudge());
        if (!named.equals(Judiciary.NONE) && !RulesFeature.REPLAYABLE_JUDGES.isEnacted(law)) {
            throw new IllegalArgumentException("its jurors and judge need version 6 of the rules");
        }
        if (named.jurors().size() > CourtTerms.MAX_NAMED_JURORS) {
            throw new IllegalArgumentException("it names more than " + CourtTerms.MAX_NAMED_JURORS + " jurors");
        }
        if (!named.judge().isEmpty() && ReplayableModel.parse(named.judge()).isEmpty()) {
            throw new IllegalArgumentException("its judge is not the name of a replayable model");
        }
        return named;
    }

    /** The first line, without the name of the parser's exception: what follows is advice to its programmers. */
    private static String reason(Exception failure) {
        String first = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return first.replaceFirst("^[\\w.]+Exception: ", "");
    }
}
