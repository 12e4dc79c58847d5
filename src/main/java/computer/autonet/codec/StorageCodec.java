package computer.autonet.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Release;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.v1.KeepBlob;
import computer.autonet.v1.ReleaseBlob;
import java.util.List;
import java.util.Optional;

/** Manifests, and what owners of blobs sign. */
public final class StorageCodec {
    private static final String KEEP = "KeepBlob";

    /** A claim with zones has its own action, so that a node that would ignore them refuses it (STOR-21). */
    private static final String KEEP_IN_ZONES = "KeepBlobInZones";

    private static final String RELEASE = "ReleaseBlob";

    /** As long as a message may live: whoever is sent one may have to ask others first. */
    private static final long LIFE_MILLIS = 10 * 60 * 1000L;

    private StorageCodec() {}

    /** What was signed, or why it is not taken. */
    public sealed interface Read<T> {
        record Valid<T>(T value) implements Read<T> {}

        record Refused<T>(Refusal refusal) implements Read<T> {}
    }

    /**
     * What an owner wishes.
     *
     * @param account whose account it counts for, if not the signer's own
     * @param policy absent: whole on two nodes, for good
     * @param agreement the hash of the one that pays those who keep it
     * @param cuts offsets that start a new segment (STOR-19)
     * @param zones where its fragments may be stored; a confined blob needs a policy
     * @param temporary whether the upload of a whole blob expires (RETAIN-13)
     */
    public record Wish(
            Optional<Hash> account,
            BlobId blob,
            long size,
            Optional<Policy> policy,
            long untilMillis,
            Optional<Hash> agreement,
            List<Long> cuts,
            Zones zones,
            boolean temporary) {
        public Wish {
            cuts = List.copyOf(cuts);
        }

        public Wish(
                Optional<Hash> account,
                BlobId blob,
                long size,
                Optional<Policy> policy,
                long untilMillis,
                Optional<Hash> agreement,
                List<Long> cuts) {
            this(account, blob, size, policy, untilMillis, agreement, cuts, Zones.ANY, false);
        }

        public Wish(
                Optional<Hash> account,
                BlobId blob,
                long size,
                Optional<Policy> policy,
                long untilMillis,
                Optional<Hash> agreement) {
            this(account, blob, size, policy, untilMillis, agreement, List.of());
        }

        /** Spread over nodes, who are not paid for it. */
        public static Wish spread(BlobId blob, long size, Policy policy, long untilMillis) {
            return new Wish(Optional.empty(), blob, size, Optional.of(policy), untilMillis, Optional.empty());
        }

        /** Whole on two nodes, for good. */
        public static Wish of(byte[] content) {
            return new Wish(
                    Optional.empty(), BlobId.of(content), content.length, Optional.empty(), 0, Optional.empty());
        }

        /** On behalf of another, who has given the signer a mandate. */
        public Wish forAccount(Hash owner) {
            return new Wish(Optional.of(owner), blob, size, policy, untilMillis, agreement, cuts, zones, temporary);
        }

        public Wish asTemporary() {
            return new Wish(account, blob, size, policy, untilMillis, agreement, cuts, zones, true);
        }

        public Wish cutAt(List<Long> offsets) {
            return new Wish(account, blob, size, policy, untilMillis, agreement, offsets, zones, temporary);
        }

        public Wish confinedTo(Zones allowed) {
            return new Wish(account, blob, size, policy, untilMillis, agreement, cuts, allowed, temporary);
        }

        /** Those who keep it are paid by an agreement. */
        public Wish paidBy(Hash process) {
            return new Wish(account, blob, size, policy, untilMillis, Optional.of(process), cuts, zones, temporary);
        }
    }

    /** Signs that a blob is to be kept. */
    public static Bytes sign(SigningKey key, Hash network, Wish wish, long nowMillis) {
        var body = KeepBlob.newBuilder()
                .setBlob(Ids.bytes(wish.blob().hash()))
                .setSize(wish.size())
                .setData(wish.policy().map(Policy::data).orElse(0))
                .setParity(wish.policy().map(Policy::parity).orElse(0))
                .addAllCuts(wish.cuts())
                .addAllZones(wish.zones().names())
                .setTemporary(wish.temporary())
                .setUntilMillis(wish.untilMillis());
        wish.account()
                .filter(owner -> !owner.equals(key.identity().address()))
                .ifPresent(owner -> body.setAccount(Ids.bytes(owner)));
        wish.agreement().ifPresent(process -> body.setAgreement(Ids.bytes(process)));
        String action = wish.zones().isConfined() ? KEEP_IN_ZONES : KEEP;
        return Statement.sign(key, network, action, Bytes.of(body.build().toByteArray()), nowMillis + LIFE_MILLIS);
    }

    /** Signs that a blob need not be kept any more. */
    public static Bytes signRelease(SigningKey key, Hash network, BlobId blob, long nowMillis) {
        var body = ReleaseBlob.newBuilder().setBlob(Ids.bytes(blob.hash())).build();
        return Statement.sign(key, network, RELEASE, Bytes.of(body.toByteArray()), nowMillis + LIFE_MILLIS);
    }

    /** One that was signed just now. */
    public static Read<Claim> freshClaim(Bytes signed, Hash network, long nowMillis) {
        return claim(signed, network, Optional.of(nowMillis));
    }

    /** One that others took when it was fresh, and pass on. */
    public static Read<Claim> claim(Bytes signed, Hash network) {
        return claim(signed, network, Optional.empty());
    }

    private static Read<Claim> claim(Bytes signed, Hash network, Optional<Long> nowMillis) {
        boolean confined = Message.read(signed.toArray()) instanceof Message message
                && message.action().equals(KEEP_IN_ZONES);
        return read(
                signed, network, confined ? KEEP_IN_ZONES : KEEP, nowMillis, statement -> claim(statement, confined));
    }

    private static Claim claim(Statement.Signed statement, boolean confined) throws InvalidProtocolBufferException {
        var body = ProtoParser.parse(KeepBlob.parser(), statement.body().toArray());
        Optional<Policy> policy = body.getData() == 0 && body.getParity() == 0
                ? Optional.empty()
                : Optional.of(policy(body.getData(), body.getParity()));
        if (body.getSize() < 0) {
            throw new CodecException("a blob of " + body.getSize() + " bytes");
        }
        if (confined != (body.getZonesCount() > 0) || (confined && policy.isEmpty())) {
            throw new CodecException("zones need a policy and the action " + KEEP_IN_ZONES + ", which needs zones");
        }
        return new Claim(
                statement.signer(),
                hash(body.getAccount()),
                new BlobId(Ids.hash(body.getBlob())),
                body.getSize(),
                policy,
                body.getUntilMillis(),
                hash(body.getAgreement()),
                statement.expiresMillis(),
                statement.raw(),
                cuts(body),
                zones(body),
                body.getTemporary());
    }

    private static Zones zones(KeepBlob body) {
        try {
            return new Zones(body.getZonesList());
        } catch (IllegalArgumentException e) {
            throw new CodecException(String.valueOf(e.getMessage()), e);
        }
    }

    private static List<Long> cuts(KeepBlob body) {
        try {
            return new Alignment(body.getSize(), body.getCutsList()).cuts();
        } catch (IllegalArgumentException e) {
            throw new CodecException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Optional<Hash> hash(ByteString bytes) {
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Ids.hash(bytes));
    }

    /** One that was signed just now. */
    public static Read<Release> freshRelease(Bytes signed, Hash network, long nowMillis) {
        return read(signed, network, RELEASE, Optional.of(nowMillis), StorageCodec::release);
    }

    /** One that others took when it was fresh, and pass on. */
    public static Read<Release> release(Bytes signed, Hash network) {
        return read(signed, network, RELEASE, Optional.empty(), StorageCodec::release);
    }

    private static Release release(Statement.Signed statement) throws InvalidProtocolBufferException {
        return new Release(
                statement.signer(),
                new BlobId(Ids.hash(
                        ProtoParser.parse(ReleaseBlob.parser(), statement.body().toArray())
                                .getBlob())),
                statement.expiresMillis(),
                statement.raw());
    }

    private interface Body<T> {
        T of(Statement.Signed statement) throws InvalidProtocolBufferException;
    }

    private static <T> Read<T> read(Bytes signed, Hash network, String action, Optional<Long> nowMillis, Body<T> body) {
        Statement statement = Statement.read(signed, network, action);
        if (statement instanceof Statement.Refused refused) {
            return new Read.Refused<>(refused.refusal());
        }
        var valid = (Statement.Signed) statement;
        Optional<Refusal> late = nowMillis.flatMap(valid::unlessFresh);
        if (late.isPresent()) {
            return new Read.Refused<>(late.get());
        }
        try {
            return new Read.Valid<>(body.of(valid));
        } catch (InvalidProtocolBufferException | CodecException e) {
            return new Read.Refused<>(new Refusal(
                    Code.MALFORMED,
                    String.valueOf(e.getMessage()),
                    "encode the body as autonet/v1/storage.proto says"));
        }
    }

    private static Policy policy(int data, int parity) {
        if (!Policy.isPossible(data, parity)) {
            throw new CodecException(data + "+" + parity + " shards: take " + Policy.range());
        }
        return new Policy(data, parity);
    }

    public static computer.autonet.v1.Manifest toProto(Manifest manifest) {
        var proto = computer.autonet.v1.Manifest.newBuilder()
                .setBlob(Ids.bytes(manifest.blob().hash()))
                .setSize(manifest.size())
                .setPacked(
                        manifest.layout().size() == manifest.size()
                                ? 0
                                : manifest.layout().size())
                .addAllCuts(manifest.cuts())
                .addAllZones(manifest.zones().names())
                .setData(manifest.layout().policy().data())
                .setParity(manifest.layout().policy().parity());
        manifest.shards().forEach(shard -> proto.addShards(Ids.bytes(shard)));
        return proto.build();
    }

    /** @throws CodecException if that describes no blob */
    public static Manifest fromProto(computer.autonet.v1.Manifest proto) {
        try {
            return new Manifest(
                    new BlobId(Ids.hash(proto.getBlob())),
                    proto.getSize(),
                    new Layout(
                            proto.getPacked() == 0 ? proto.getSize() : proto.getPacked(),
                            policy(proto.getData(), proto.getParity())),
                    proto.getShardsList().stream().map(Ids::hash).toList(),
                    proto.getCutsList(),
                    new Zones(proto.getZonesList()));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new CodecException("no manifest: " + e.getMessage(), e);
        }
    }
}
